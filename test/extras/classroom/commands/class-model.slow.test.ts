// Runs random sequences of `class` commands and of edits to the gradebook. It compares the gradebook and the
// import files with a model that is only a set of submissions and typed cells.
// Set CLASS_RUNS=1000 to try more sequences, and TEST_SEED to try others.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as fc from 'fast-check'
import { zipSync } from 'fflate'
import papaparse from 'papaparse'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { WorkerLauncher, type WorkerResult } from '../../../../lib/extras/classroom/worker-launcher.ts'
import { run } from '../../../cli/harness/main.ts'
import { allowMissingBubblewrap, collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'
import { anyEdit, echo, findId, type Teacher } from './class-edits.ts'
import { failing, readCsv } from './class-fixtures.ts'
import { anyLayout, type Layout, layOut, type Program } from './class-layouts.ts'

const numRuns = Number(process.env.CLASS_RUNS ?? 40)
const timeLimitMs = numRuns * 10_000

/** Two of the learners share a name. */
const names = { 101: 'twin', 202: 'twin', 303: 'ada' }
type Id = keyof typeof names

/** `isUnordered` marks a shard's earlier run, which a merge adds without making it the folder's latest. */
type Submission = { id: Id; program: Program; hasStub: boolean; folder: Folder; isUnordered?: boolean }
type Folder = 'on-time' | 'late'
type Platform = 'moodle' | 'canvas' | 'classroom' | 'numbered'
type Export = { folder: Folder; work: [Id, Program, Layout][] }

type Model = Teacher & {
  /** The learners who are in an export for task 1.2. */
  nextWeek: Set<Id>
  /** Whether the last command that began to write the report finished. */
  isFinished?: boolean
  /** Submissions that a finished command has put in the report. */
  reported: Submission[]
  /** Submissions that the report may have, because a command was interrupted. */
  uncertain: Submission[]
  /** Submissions in the shards' folders, which the next merge adds. */
  sharded: Submission[]
  /** The shards' latest run. */
  shardRun?: { folder: Folder; points: number | undefined }
  /** The last points that any run of the shards set. */
  shardPoints?: number | undefined
  /** The learners who have a typed grade in a shard's gradebook. */
  typedInShard: Set<number>
  /** The learners whose grade was edited in the merged gradebook, which overrules a shard's. */
  overruled: Set<number>
  points?: number | undefined
  /** The latest export of each folder, which is still on disk. */
  exports: Partial<Record<Folder, Export>>
}
type Real = { cwd: string; platform: Platform; tasks: string }
type Options = { points: number | undefined; stopAt: number | undefined }

const listSubmissions = ({ folder, work }: Export) =>
  work.map(([id, program, { isWorkspace }]) => ({ id, program, hasStub: isWorkspace, folder }))

const folderNames = { 'on-time': 'hw-submissions', late: 'late' }
const namingOptions = { moodle: '', classroom: '', canvas: ' --naming canvas', numbered: ' --naming plain' }

/** Moodle gives each learner a new ID in each assignment. */
const getMoodleId = (id: Id, week: number) => id + (week - 1) * 1000

const getPrefix = (platform: Platform, id: Id, week: number, isLate = false) =>
  ({
    moodle: `${names[id]}_${getMoodleId(id, week)}_assignsubmission_file/`,
    canvas: `${names[id]}${isLate ? '_LATE' : ''}_${id}_9_`,
    classroom: `hw-user${id}/`,
    numbered: `lab_1_${id}_`,
  })[platform]

const renderWorksheet = (week: number) =>
  [
    'Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade)',
    ...([101, 202, 303] as const).map(
      (id) => `Participant ${getMoodleId(id, week)},${names[id]},${id}@x.edu,,100,-`,
    ),
  ].join('\n')

function writeExport(model: Model, { cwd, platform }: Real, next: Export): void {
  const folder = join(cwd, folderNames[next.folder])
  rmSync(folder, { recursive: true, force: true })
  for (const [id, program, layout] of next.work) {
    const prefix = getPrefix(platform, id, 1, next.folder === 'late')
    const files = Object.entries(layOut(program, layout)).map(
      ([path, text]) => [path, Buffer.from(text)] as const,
    )
    const needsZip =
      platform === 'numbered' || (platform === 'canvas' && files.some(([path]) => path.includes('/')))
    const uploads =
      layout.isZipped || needsZip ? [['work.zip', zipSync(Object.fromEntries(files))] as const] : files
    for (const [path, bytes] of uploads) {
      const file = join(folder, prefix + path)
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, bytes)
    }
  }
  model.exports[next.folder] = next
}

const hasBrokenRow = (cwd: string) =>
  readCsv(cwd, 'out/grades.csv').some(({ verdict }) => verdict === 'broke')

/** Presses Ctrl-C when the command looks at its signal for the `stopAt`th time. Returns whether it finished anyway. */
async function runClass({ cwd }: Real, args: string, { points, stopAt }: Options): Promise<boolean> {
  const controller = new AbortController()
  const { signal } = controller
  let checks = 0
  signal.throwIfAborted = () => {
    if (++checks === stopAt) controller.abort()
    AbortSignal.prototype.throwIfAborted.call(signal)
  }
  const argv = `class ${args}${points === undefined ? '' : ` --points 0.1=${points}`}`.split(' ')
  const { code, stderr } = await run(allowMissingBubblewrap(argv), cwd, { PATH: '' }, { signal })
  if (signal.aborted) return false
  // No submission may fail a command. Only a row that an interruption left unfinished does.
  if (code !== 0) expect(code === 3 && !args.includes('--shard') && hasBrokenRow(cwd), stderr).toBe(true)
  return true
}

const getOptions = (platform: Platform, week: number) =>
  `--seed 7 --jobs 1${namingOptions[platform]}${platform === 'moodle' ? ` --worksheet week${week}.csv` : ''}`

const gradeArgs = (folder: Folder, { tasks, platform }: Real) =>
  `${folderNames[folder]} --task ${tasks} ${getOptions(platform, 1)}`

/** Asserts that the command stops, names a cell that matches `cell`, and changes no table. */
async function expectStop({ cwd }: Real, args: string, cell: string): Promise<void> {
  const readTables = () =>
    readdirSync(join(cwd, 'out'))
      .filter((name) => name.endsWith('.csv'))
      .map((name) => readFileSync(join(cwd, 'out', name), 'utf8'))
  const before = readTables()
  const { code, stderr } = await run(allowMissingBubblewrap(`class ${args}`.split(' ')), cwd, { PATH: '' })
  expect([code, collapseWhitespace(stderr)]).toEqual([2, expect.stringMatching(`in cell ${cell}\\b`)])
  expect(readTables()).toEqual(before)
}

/** A typed number has no meaning under other points. */
const changesScale = ({ grades, points: current = 1 }: Model, points = current) =>
  points !== current && [...grades.values()].some((grade) => Number(grade) > 0)

async function grade(model: Model, real: Real, graded: Export, options: Options): Promise<void> {
  const args = `${gradeArgs(graded.folder, real)} --report out`
  if (changesScale(model, options.points))
    return expectStop(real, `${args} --points 0.1=${options.points}`, '[A-Z]\\d')
  const isFinished = await runClass(real, args, options)
  model.isFinished = isFinished
  model.points = options.points ?? model.points
  model[isFinished ? 'reported' : 'uncertain'].push(...listSubmissions(graded))
  if (isFinished) checkGradebook(model, real)
}

/**
 * A pass always counts, and a misplaced correct program has its points or a blank. Otherwise, the cell is blank if the
 * latest program in either folder has no grade.
 */
function listAllowedCells({ reported, uncertain, grades, points = 1 }: Model, id: Id): string[] {
  const typed = grades.get(id)
  if (typed !== undefined) return [typed]
  const own = reported.filter((submission) => submission.id === id)
  if (own.some(({ program }) => program === 'pass')) return [String(points)]
  const maybe = uncertain.filter((submission) => submission.id === id)
  const earned = [...own, ...maybe].some(({ program }) => ['pass', 'misplaced'].includes(program))
    ? [String(points)]
    : []
  if (maybe.length > 0) return ['', '0', ...earned]
  if (own.length === 0) return ['']
  const work = own.filter(({ program, hasStub }) => program !== 'notes' || !hasStub)
  const toCell = ({ program }: Submission) => (program === 'fail' ? '0' : '')
  if (work.some(({ isUnordered }) => isUnordered)) return [...work.map(toCell), ...earned]
  const latest = new Map(work.map((submission) => [submission.folder, toCell(submission)]))
  return [[...latest.values()].includes('') ? '' : '0', ...earned]
}

type Row = Record<string, string>
const getGrade = (row: Row | undefined, task: string) =>
  Object.entries(row ?? {}).find(([column]) => column.startsWith(`${task} `))?.[1]

function addUp(row: Row | undefined, tasks: string[]): string {
  const cells = tasks.map((task) => getGrade(row, task) ?? '')
  return cells.every((cell) => /\d/.test(cell))
    ? String(cells.reduce((total, cell) => total + Number(cell), 0))
    : ''
}

/** The gradebook's `rows` agree with the model, so every other number must come from the same learner's row. */
function checkExports({ nextWeek }: Model, { cwd, platform, tasks }: Real, rows: Row[]): void {
  const weeks = [tasks.split(' '), ...(nextWeek.size > 0 ? [['1.2']] : [])]
  for (const row of rows) expect(row['Final Points']).toBe(addUp(row, weeks.flat()))
  if (platform === 'moodle')
    for (const [index, week] of weeks.entries()) {
      const file = readCsv(cwd, `out/moodle-${index + 1}-week${index + 1}.csv`)
      expect(file).toHaveLength(3)
      for (const { Identifier = '', Grade } of file)
        expect(Grade).toBe(
          addUp(
            rows.find((row) => Identifier.endsWith(String(findId(row)))),
            week,
          ),
        )
    }
  else
    for (const task of weeks.flat()) {
      const list = (table: Row[]) => table.map((row) => [findId(row), getGrade(row, task)])
      expect(list(readCsv(cwd, `out/canvas-${task}.csv`))).toEqual(
        list(rows).filter(([, grade]) => grade !== ''),
      )
    }
}

function checkGradebook(model: Model, real: Real): void {
  const { cwd, platform } = real
  model.isFinished = true
  const rows = readCsv(cwd, 'out/gradebook.csv')
  const ids = rows.map((row) => findId(row) as Id)
  expect(ids).toEqual(expect.arrayContaining([...model.reported.map(({ id }) => id), ...model.nextWeek]))
  expect(new Set(ids).size).toBe(ids.length)
  if (model.uncertain.length === 0) expect(hasBrokenRow(cwd)).toBe(false)
  const columns = Object.keys(rows[0] ?? {})
  expect(columns.filter((column) => model.order.includes(column))).toEqual(model.order)
  for (const column of model.removed) expect(columns).not.toContain(column)
  checkExports(model, real, rows)
  const all = [...model.reported, ...model.uncertain]
  for (const [index, id] of ids.entries()) {
    const row = rows[index]
    const isPresent = all.some((submission) => submission.id === id)
    expect(isPresent || model.nextWeek.has(id)).toBe(true)
    expect(listAllowedCells(model, id), `learner ${id}`).toContain(getGrade(row, '0.1'))
    // No program passes the other tasks.
    expect(isPresent ? ['', '0'] : ['']).toContain(getGrade(row, '1.1') ?? '')
    expect(getGrade(row, '1.2') ?? '').toBe(model.nextWeek.has(id) ? '0' : '')
    for (const [column, texts] of model.texts) expect(row?.[column], column).toBe(texts.get(id) ?? '')
    const hasPass = (list: Submission[], folder: Folder) =>
      list.some((other) => other.id === id && other.program === 'pass' && other.folder === folder)
    if (platform !== 'canvas' || all.some((other) => other.id === id && other.program === 'misplaced'))
      continue
    if (hasPass(model.reported, 'on-time'))
      expect(rows[index]?.['Late Work in Final Points']).not.toContain('0.1')
    else if (hasPass(model.reported, 'late') && !hasPass(all, 'on-time'))
      expect(rows[index]?.['Late Work in Final Points']).toContain('0.1')
  }
}

type Command = fc.AsyncCommand<Model, Real>

function defineCommand(
  label: string,
  { points, stopAt }: Options,
  run: Command['run'],
  check: Command['check'] = () => true,
): Command {
  const suffix = `${points ? ` --points ${points}` : ''}${stopAt ? ` ^C at ${stopAt}` : ''}`
  return { check, run, toString: () => label + suffix }
}

const formatExport = ({ folder, work }: Export) =>
  `${folder} {${work.map((one) => JSON.stringify(one)).join(', ')}}`

const anyFolder = fc.constantFrom<Folder>('on-time', 'late')
const anyExport = fc.record({
  folder: anyFolder,
  work: fc.uniqueArray(
    fc.tuple(
      fc.constantFrom<Id>(101, 202, 303),
      fc.constantFrom<Program>(
        'pass',
        'pass',
        'fail',
        'fail',
        'empty',
        'go',
        'notes',
        'misplaced',
        'misplaced',
        'misplaced',
      ),
      anyLayout,
    ),
    { minLength: 1, maxLength: 3, selector: ([id]) => id },
  ),
})
const anyOptions = fc.record({
  points: fc.option(fc.constantFrom(10, 2.5), { nil: undefined, freq: 2 }),
  stopAt: fc.constantFrom(...Array<undefined>(12).fill(undefined), 1, 2, 3, 4, 5),
})

const noOptions: Options = { points: undefined, stopAt: undefined }

const gradeExport = fc.tuple(anyExport, anyOptions).map(([next, options]) =>
  defineCommand(`grade ${formatExport(next)}`, options, (model, real) => {
    writeExport(model, real, next)
    return grade(model, real, next, options)
  }),
)

/** Repeats, resumes or reweights a run. */
const gradeAgain = fc.tuple(anyFolder, anyOptions).map(([folder, options]) =>
  defineCommand(
    `grade ${folder} again`,
    options,
    (model, real) => grade(model, real, model.exports[folder] as Export, options),
    (model) => folder in model.exports,
  ),
)

/** Grades another task, for which other learners may have submitted. */
const gradeNextWeek = fc.subarray<Id>([101, 202, 303], { minLength: 1 }).map((ids) =>
  defineCommand(
    `next week ${ids}`,
    noOptions,
    async (model, real) => {
      const zip = zipSync({ '1.2.ts': Buffer.from(failing) })
      for (const id of ids) {
        const file = join(real.cwd, 'next', `${getPrefix(real.platform, id, 2)}work.zip`)
        mkdirSync(dirname(file), { recursive: true })
        writeFileSync(file, zip)
        model.nextWeek.add(id)
      }
      await runClass(real, `next --task 1.2 ${getOptions(real.platform, 2)} --report out`, noOptions)
      checkGradebook(model, real)
    },
    (model) => model.isFinished === true,
  ),
)

/** After the next run, an edit counts, is kept as text, or has stopped the run. Then the teacher undoes it. */
const editGradebook = anyEdit.map((edit) =>
  defineCommand(
    `edit: ${edit.label}`,
    noOptions,
    async (model, real) => {
      const file = join(real.cwd, 'out/gradebook.csv')
      const original = readFileSync(file, 'utf8')
      const table = papaparse.parse<string[]>(original.trim()).data
      const before = new Map(model.grades)
      const stopsAt = edit.apply(table, model)
      for (const id of [101, 202, 303]) if (before.get(id) !== model.grades.get(id)) model.overruled.add(id)
      writeFileSync(file, papaparse.unparse(table))
      const graded = Object.values(model.exports)[0] as Export
      if (stopsAt === undefined) return grade(model, real, graded, noOptions)
      await expectStop(real, `${gradeArgs(graded.folder, real)} --report out`, stopsAt)
      writeFileSync(file, original)
    },
    (model) => model.isFinished === true,
  ),
)

/** Starts both folders' runs at once. One waits for the other. */
const gradeBoth = fc.tuple(anyExport, anyExport).map(([first, second]) => {
  const options = noOptions
  const both: Export[] = [
    { ...first, folder: 'on-time' },
    { ...second, folder: 'late' },
  ]
  return defineCommand(`overlap ${both.map(formatExport).join(' ')}`, options, async (model, real) => {
    for (const next of both) writeExport(model, real, next)
    await Promise.all(
      both.map(({ folder }) => runClass(real, `${gradeArgs(folder, real)} --report out`, options)),
    )
    model.reported.push(...both.flatMap(listSubmissions))
    checkGradebook(model, real)
  })
})

/** Like a scheduler, it runs an interrupted shard again. */
const gradeShards = fc.tuple(anyExport, anyOptions).map(([next, options]) =>
  defineCommand(`shard ${formatExport(next)}`, options, async (model, real) => {
    writeExport(model, real, next)
    for (const part of [1, 2]) {
      const args = `${gradeArgs(next.folder, real)} --shard ${part}/2 --report s${part}`
      if (!(await runClass(real, args, options)))
        await runClass(real, args, { ...options, stopAt: undefined })
    }
    model.sharded.push(...listSubmissions(next))
    model.shardRun = { folder: next.folder, points: options.points }
    model.shardPoints = options.points ?? model.shardPoints
  }),
)

const getMergePoints = (model: Model) => model.shardRun?.points ?? model.points ?? model.shardPoints

async function mergeShards(model: Model, real: Real, options: Options): Promise<void> {
  const points = options.points ?? getMergePoints(model)
  if (changesScale(model, points))
    return expectStop(real, `merge s1 s2 --report out --points 0.1=${points}`, '[A-Z]\\d')
  const isFinished = await runClass(real, 'merge s1 s2 --report out', options)
  // A merge verifies each learner's attempts before it writes anything.
  const learnerCount = new Set(model.sharded.map(({ id }) => id)).size
  if (!isFinished && (options.stopAt as number) <= learnerCount) return
  model.points = points
  model.isFinished = isFinished
  const merged = model.sharded.map((one) => ({
    ...one,
    isUnordered: one.folder !== model.shardRun?.folder,
  }))
  model[isFinished ? 'reported' : 'uncertain'].push(...merged)
  if (isFinished) checkGradebook(model, real)
}

const merge = anyOptions.map((options) =>
  defineCommand(
    'merge',
    options,
    (model, real) => mergeShards(model, real, options),
    (model) => model.shardRun !== undefined,
  ),
)

/** Types a grade and a note into one row of a shard's gradebook, and updates the model. */
function typeInShard(model: Model, file: string, id: number, grade: string, note: string): void {
  const rows = readCsv(file).map((row): Row => ({ 'Shard Note': '', ...row }))
  const row = rows.find((other) => findId(other) === id) as Row
  if (!model.overruled.has(id) && row[echo] !== grade) {
    row[echo] = grade
    if (grade === '' && model.typedInShard.delete(id)) model.grades.delete(id)
    else {
      model.typedInShard.add(id)
      model.grades.set(id, grade)
    }
  }
  row['Shard Note'] = note
  if (note !== '' || model.texts.has('Shard Note'))
    model.texts.set('Shard Note', new Map(model.texts.get('Shard Note')).set(id, note))
  writeFileSync(file, papaparse.unparse(rows))
}

const anyShardEdit = fc.tuple(
  fc.constantFrom('', '0', '0.5', 'EX'),
  fc.constantFrom('', 'yes', 'ask\n- retry'),
)

/** Edits a row of a shard several times, and merges after each. It leaves no grade that would stop a change of --points. */
const editShard = fc
  .tuple(fc.nat(5), fc.array(anyShardEdit, { minLength: 1, maxLength: 3 }))
  .map(([pick, edits]) =>
    defineCommand(
      `edit a shard ${pick} ${JSON.stringify(edits)}`,
      noOptions,
      async (model, real) => {
        await mergeShards(model, real, noOptions)
        const rows = ['s1', 's2']
          .map((shard) => join(real.cwd, shard, 'gradebook.csv'))
          .flatMap((file) => readCsv(file).map((row) => ({ file, id: findId(row) })))
        const { file, id } = rows[pick % rows.length] as (typeof rows)[number]
        const hasSameScale = (model.points ?? 1) === (model.shardPoints ?? 1)
        for (const [value, note] of edits)
          for (const grade of value === '0.5' ? [hasSameScale ? value : 'EX', '0'] : [value]) {
            typeInShard(model, file, id, grade, note)
            await mergeShards(model, real, noOptions)
          }
      },
      (model) => model.shardRun !== undefined && !changesScale(model, getMergePoints(model)),
    ),
  )

beforeAll(() => {
  // The machine has no Go.
  vi.stubEnv('PATH', '')
  // With a running clock, a pause of the machine would expire an overlapping run's lock. class-lock tests that case.
  vi.useFakeTimers({ toFake: ['Date'] })
  // A worker takes most of a second, and its result depends only on the program, so each program gets only one.
  const results = new Map<string, WorkerResult>()
  const runWorker = WorkerLauncher.prototype.run
  vi.spyOn(WorkerLauncher.prototype, 'run').mockImplementation(async function (this: WorkerLauncher, input) {
    const text = readFileSync(join(input.root, input.file), 'utf8')
    const result = results.get(text) ?? (await runWorker.call(this, input))
    // A crash may be the machine's fault, so the command's retry needs a new worker.
    if (result.kind !== 'failed') results.set(text, result)
    return result.kind === 'graded' ? { ...result, inputs: [input.file] } : result
  })
})

afterAll(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it("exports only each learner's best attempt or typed grade, after any sequence of runs and edits", {
  timeout: timeLimitMs + 30_000,
}, async () => {
  const commands = fc.commands(
    [
      gradeExport,
      gradeAgain,
      gradeBoth,
      gradeShards,
      merge,
      editShard,
      gradeNextWeek,
      editGradebook,
      editGradebook,
      editGradebook,
    ],
    {
      maxCommands: 20,
      size: 'max',
    },
  )
  const property = fc.property(
    fc.constantFrom<Platform>('moodle', 'canvas', 'classroom', 'numbered'),
    // With two tasks, a program must be named after its task.
    fc.constantFrom('0.1', '0.1 1.1'),
    commands,
    async (platform, tasks, sequence) => {
      const model: Model = {
        reported: [],
        uncertain: [],
        sharded: [],
        typedInShard: new Set(),
        overruled: new Set(),
        exports: {},
        nextWeek: new Set(),
        grades: new Map(),
        texts: new Map(),
        order: [],
        removed: new Set(),
      }
      const cwd = createTempDir({ 'week1.csv': renderWorksheet(1), 'week2.csv': renderWorksheet(2) })
      await fc.asyncModelRun(() => ({ model, real: { cwd, platform, tasks } }), sequence)
      rmSync(cwd, { recursive: true })
    },
  )
  // Shrinking can take minutes. Unlike Vitest's timeout, this limit reports the failure that was being shrunk.
  const plugins = [fc.interruptAfterTimeLimit(timeLimitMs, { failOnInterrupt: true })]
  await fc.assert(property, { numRuns, plugins })
})
