// Runs random sequences of `class` commands, and compares the gradebook with a model that is only a set of submissions.
// Set CLASS_RUNS=1000 to try more sequences, and TEST_SEED to try others.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as fc from 'fast-check'
import { zipSync } from 'fflate'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { WorkerLauncher, type WorkerResult } from '../../../../lib/extras/classroom/worker-launcher.ts'
import { run } from '../../../cli/harness/main.ts'
import { allowMissingBubblewrap, createTempDir } from '../../../cli/workbench.ts'
import { readCsv } from './class-fixtures.ts'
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

type Model = {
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

function writeExport(model: Model, { cwd, platform }: Real, next: Export): void {
  const folder = join(cwd, folderNames[next.folder])
  rmSync(folder, { recursive: true, force: true })
  for (const [id, program, layout] of next.work) {
    const prefix = {
      moodle: `${names[id]}_${id}_assignsubmission_file/`,
      canvas: `${names[id]}${next.folder === 'late' ? '_LATE' : ''}_${id}_9_`,
      classroom: `hw-user${id}/`,
      numbered: `lab_1_${id}_`,
    }[platform]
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
  const { code, stderr } = await run(allowMissingBubblewrap(argv), cwd, { PATH: '' }, signal)
  if (signal.aborted) return false
  // No submission may fail a command. Only a row that an interruption left unfinished does.
  if (code !== 0) expect(code === 3 && !args.includes('--shard') && hasBrokenRow(cwd), stderr).toBe(true)
  return true
}

const gradeArgs = (folder: Folder, { tasks, platform }: Real) =>
  `${folderNames[folder]} --task ${tasks} --seed 7 --jobs 1${namingOptions[platform]}`

async function grade(model: Model, real: Real, graded: Export, options: Options): Promise<void> {
  const isFinished = await runClass(real, `${gradeArgs(graded.folder, real)} --report out`, options)
  model.points = options.points ?? model.points
  model[isFinished ? 'reported' : 'uncertain'].push(...listSubmissions(graded))
  if (isFinished) checkGradebook(model, real)
}

/**
 * A pass always counts, and a misplaced correct program has its points or a blank. Otherwise, the cell is blank if the
 * latest program in either folder has no grade.
 */
function listAllowedCells({ reported, uncertain, points = 1 }: Model, id: Id): string[] {
  const own = reported.filter((submission) => submission.id === id)
  if (own.some(({ program }) => program === 'pass')) return [String(points)]
  const maybe = uncertain.filter((submission) => submission.id === id)
  const earned = [...own, ...maybe].some(({ program }) => ['pass', 'misplaced'].includes(program))
    ? [String(points)]
    : []
  if (maybe.length > 0) return ['', '0', ...earned]
  const work = own.filter(({ program, hasStub }) => program !== 'notes' || !hasStub)
  const toCell = ({ program }: Submission) => (program === 'fail' ? '0' : '')
  if (work.some(({ isUnordered }) => isUnordered)) return [...work.map(toCell), ...earned]
  const latest = new Map(work.map((submission) => [submission.folder, toCell(submission)]))
  return [[...latest.values()].includes('') ? '' : '0', ...earned]
}

function checkGradebook(model: Model, { cwd, platform }: Real): void {
  const rows = readCsv(cwd, 'out/gradebook.csv')
  const ids = rows.map(({ ID, Student }) => Number(ID || Student?.match(/\d{3}/)?.[0]) as Id)
  expect(ids).toEqual(expect.arrayContaining(model.reported.map(({ id }) => id)))
  expect(new Set(ids).size).toBe(ids.length)
  if (model.uncertain.length === 0) expect(hasBrokenRow(cwd)).toBe(false)
  const all = [...model.reported, ...model.uncertain]
  for (const [index, id] of ids.entries()) {
    expect(all.map((submission) => submission.id)).toContain(id)
    const [, cell] = Object.entries(rows[index] ?? {}).find(([column]) => column.startsWith('0.1')) ?? []
    expect(listAllowedCells(model, id), `learner ${id}`).toContain(cell)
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

/** Starts both folders' runs at once. One waits for the other. */
const gradeBoth = fc.tuple(anyExport, anyExport).map(([first, second]) => {
  const options = { points: undefined, stopAt: undefined }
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

const merge = anyOptions.map((options) =>
  defineCommand(
    'merge',
    options,
    async (model, real) => {
      const isFinished = await runClass(real, 'merge s1 s2 --report out', options)
      // A merge verifies each learner's attempts before it writes anything.
      const learnerCount = new Set(model.sharded.map(({ id }) => id)).size
      if (!isFinished && (options.stopAt as number) <= learnerCount) return
      model.points = options.points ?? model.shardRun?.points ?? model.points ?? model.shardPoints
      const merged = model.sharded.map((one) => ({
        ...one,
        isUnordered: one.folder !== model.shardRun?.folder,
      }))
      model[isFinished ? 'reported' : 'uncertain'].push(...merged)
      if (isFinished) checkGradebook(model, real)
    },
    (model) => model.shardRun !== undefined,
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

it("counts each learner's best attempt after any sequence of runs", {
  timeout: timeLimitMs + 30_000,
}, async () => {
  const commands = fc.commands([gradeExport, gradeAgain, gradeBoth, gradeShards, merge], {
    maxCommands: 14,
    size: 'max',
  })
  const property = fc.property(
    fc.constantFrom<Platform>('moodle', 'canvas', 'classroom', 'numbered'),
    // With two tasks, a program must be named after its task.
    fc.constantFrom('0.1', '0.1 1.1'),
    commands,
    async (platform, tasks, sequence) => {
      const model: Model = { reported: [], uncertain: [], sharded: [], exports: {} }
      const cwd = createTempDir()
      await fc.asyncModelRun(() => ({ model, real: { cwd, platform, tasks } }), sequence)
      rmSync(cwd, { recursive: true })
    },
  )
  // Shrinking can take minutes. Unlike Vitest's timeout, this limit reports the failure that was being shrunk.
  const plugins = [fc.interruptAfterTimeLimit(timeLimitMs, { failOnInterrupt: true })]
  await fc.assert(property, { numRuns, plugins })
})
