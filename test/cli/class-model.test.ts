// Runs random sequences of `class` commands, and compares the gradebook with a model that is only a set of submissions.
// Set CLASS_RUNS=1000 to try more sequences, and CLASS_SEED to try others.
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { WorkerLauncher, type WorkerResult } from '../../lib/grading/class/worker-launcher.ts'
import { addFiles } from '../course/track/exercises.ts'
import { failing, passing, readCsv } from './class-fixtures.ts'
import { run } from './harness/main.ts'
import { createTempDir } from './workbench.ts'

const numRuns = Number(process.env.CLASS_RUNS ?? 40)

const programs = {
  pass: { file: '0.1.ts', text: passing },
  fail: { file: '0.1.ts', text: failing },
  empty: { file: '0.1.ts', text: '' },
  go: { file: '0.1.go', text: 'junk' },
  notes: { file: 'notes.txt', text: '' },
}
type Program = keyof typeof programs

/** Two of the learners share a name. */
const names = { 101: 'twin', 202: 'twin', 303: 'ada' }
type Id = keyof typeof names

/** `isUnordered` marks a shard's earlier run, which a merge adds without making it the folder's latest. */
type Submission = { id: Id; program: Program; folder: Folder; isUnordered?: boolean }
type Folder = 'on-time' | 'late'
type Platform = 'moodle' | 'canvas'
type Export = { folder: Folder; work: [Id, Program][] }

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
type Real = { cwd: string; platform: Platform }
type Options = { points: number | undefined; stopAt: number | undefined }

const listSubmissions = ({ folder, work }: Export) => work.map(([id, program]) => ({ id, program, folder }))

function writeExport(model: Model, { cwd, platform }: Real, next: Export): void {
  rmSync(join(cwd, next.folder), { recursive: true, force: true })
  for (const [id, program] of next.work) {
    const prefix = {
      moodle: `${names[id]}_${id}_assignsubmission_file/`,
      canvas: `${names[id]}${next.folder === 'late' ? '_LATE' : ''}_${id}_9_`,
    }[platform]
    addFiles(cwd, { [`${next.folder}/${prefix}${programs[program].file}`]: programs[program].text })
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
  const { code, stderr } = await run(argv, cwd, { PATH: '' }, signal)
  if (signal.aborted) return false
  // No submission may fail a command. Only a row that an interruption left unfinished does.
  if (code !== 0) expect(code === 3 && !args.includes('--shard') && hasBrokenRow(cwd), stderr).toBe(true)
  return true
}

const gradeArgs = (folder: Folder) => `${folder} --task 0.1 --seed 7 --jobs 1`

async function grade(model: Model, real: Real, graded: Export, options: Options): Promise<void> {
  const isFinished = await runClass(real, `${gradeArgs(graded.folder)} --report out`, options)
  model.points = options.points ?? model.points
  model[isFinished ? 'reported' : 'uncertain'].push(...listSubmissions(graded))
  if (isFinished) checkGradebook(model, real)
}

/** A pass always counts. Otherwise, the cell is blank if the latest program in either folder has no grade. */
function listAllowedCells({ reported, uncertain, points = 1 }: Model, id: Id): string[] {
  const own = reported.filter((submission) => submission.id === id)
  if (own.some(({ program }) => program === 'pass')) return [String(points)]
  const maybe = uncertain.filter((submission) => submission.id === id)
  if (maybe.length > 0)
    return ['', '0', ...(maybe.some(({ program }) => program === 'pass') ? [String(points)] : [])]
  const work = own.filter(({ program }) => program !== 'notes')
  const toCell = ({ program }: Submission) => (program === 'fail' ? '0' : '')
  if (work.some(({ isUnordered }) => isUnordered)) return work.map(toCell)
  const latest = new Map(work.map((submission) => [submission.folder, toCell(submission)]))
  return [...latest.values()].includes('') ? [''] : ['0']
}

function checkGradebook(model: Model, { cwd, platform }: Real): void {
  const rows = readCsv(cwd, 'out/gradebook.csv')
  const ids = rows.map(({ ID }) => Number(ID) as Id)
  expect(ids).toEqual(expect.arrayContaining(model.reported.map(({ id }) => id)))
  expect(new Set(ids).size).toBe(ids.length)
  if (model.uncertain.length === 0) expect(hasBrokenRow(cwd)).toBe(false)
  const all = [...model.reported, ...model.uncertain]
  for (const [index, id] of ids.entries()) {
    expect(all.map((submission) => submission.id)).toContain(id)
    expect(listAllowedCells(model, id), `learner ${id}`).toContain(rows[index]?.['Final Points'])
    const hasPass = (list: Submission[], folder: Folder) =>
      list.some((other) => other.id === id && other.program === 'pass' && other.folder === folder)
    if (platform !== 'canvas') continue
    if (hasPass(model.reported, 'on-time')) expect(rows[index]?.Late).toBe('no')
    else if (hasPass(model.reported, 'late') && !hasPass(all, 'on-time'))
      expect(rows[index]?.Late).toBe('yes')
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
  `${folder} {${work.map((pair) => pair.join(' ')).join(', ')}}`

const anyFolder = fc.constantFrom<Folder>('on-time', 'late')
const anyExport = fc.record({
  folder: anyFolder,
  work: fc.uniqueArray(
    fc.tuple(
      fc.constantFrom<Id>(101, 202, 303),
      fc.constantFrom<Program>('pass', 'pass', 'fail', 'fail', 'empty', 'go', 'notes'),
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

/** Like a scheduler, it runs an interrupted shard again. */
const gradeShards = fc.tuple(anyExport, anyOptions).map(([next, options]) =>
  defineCommand(`shard ${formatExport(next)}`, options, async (model, real) => {
    writeExport(model, real, next)
    for (const part of [1, 2]) {
      const args = `${gradeArgs(next.folder)} --shard ${part}/2 --report s${part}`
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
      if (!isFinished && (options.stopAt as number) <= new Set(model.sharded.map(({ id }) => id)).size) return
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
  // A worker takes most of a second, and its result depends only on the program, so each program gets only one.
  const results = new Map<string, Promise<WorkerResult>>()
  const runWorker = WorkerLauncher.prototype.run
  vi.spyOn(WorkerLauncher.prototype, 'run').mockImplementation(function (this: WorkerLauncher, input) {
    const text = readFileSync(join(input.root, input.file), 'utf8')
    const result = results.get(text) ?? runWorker.call(this, input)
    results.set(text, result)
    return result
  })
})

afterAll(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it("counts each learner's best attempt after any sequence of runs", {
  timeout: numRuns * 10_000,
}, async () => {
  const commands = fc.commands([gradeExport, gradeAgain, gradeShards, merge], {
    maxCommands: 14,
    size: 'max',
  })
  const property = fc.asyncProperty(
    fc.constantFrom<Platform>('moodle', 'canvas'),
    commands,
    async (platform, sequence) => {
      const model: Model = { reported: [], uncertain: [], sharded: [], exports: {} }
      const cwd = createTempDir()
      await fc.asyncModelRun(() => ({ model, real: { cwd, platform } }), sequence)
      rmSync(cwd, { recursive: true })
    },
  )
  await fc.assert(property, {
    seed: Number(process.env.CLASS_SEED ?? 67),
    numRuns,
  })
})
