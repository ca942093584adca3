import { createHash } from 'node:crypto'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { isWithin } from '../../runtime/isolation/files.ts'
import { extendManifest, sortLearners } from './extend-manifest.ts'
import { applyPoints, type TaskPoints } from './gradebook.ts'
import { type LearnerFiles, LearnerOpener } from './learner-files.ts'
import type { MappingRow } from './mapping.ts'
import { type ClassManifest, sectionFormat } from './records.ts'
import type { ReportFolder } from './report-folder.ts'
import { type FolderLayout, type Roster, readRoster } from './roster.ts'
import { isInShard, type Shard } from './shard.ts'
import { type ClassSubmission, findSubmittedTasks, selectSubmissions } from './submissions.ts'

export type ClassOptions = Pick<ClassManifest, 'version' | 'seed' | 'isolation'> & {
  /** The real path of the class folder. */
  folder: string
  layout?: FolderLayout
  report: ReportFolder
  tempFolder: string
  track: Track
  /** Defaults to the tasks that files are named after. */
  tasks: Task[] | undefined
  mapping: MappingRow[]
  /** Whether the teacher left out `--seed`. */
  isDefaultSeed?: boolean
  points?: TaskPoints
  shard?: Shard | undefined
  /** Recorded so that `class merge` can compare the shards' limits. */
  cpuSeconds?: number | undefined
}

/** A learner whose files stay packed until `open` is called. It returns one submission for each task. */
export type PlannedLearner = {
  name: string
  taskCount: number
  open(): Promise<{ files: LearnerFiles; submissions: ClassSubmission[] }>
}

/** Decides what to grade. Throws a UserError if the folders or options are unusable. */
export async function planClass(
  options: ClassOptions,
): Promise<{ manifest: ClassManifest; learners: PlannedLearner[] }> {
  const { folder, report, tempFolder, track, shard } = options
  checkFolders(folder, report)
  if (shard !== undefined) checkShardOptions(options)
  const roster = readRoster(folder, report.path, options.layout)
  addMappedLearners(roster, options.mapping)
  const opener = new LearnerOpener(roster, options.mapping, folder, tempFolder)
  if (roster.learners.length === 0)
    throw new UserError(
      'no-learners',
      `${folder} has no submissions. Expected a folder, a program or a zip archive for each learner.`,
    )
  const submitted = options.tasks ? undefined : await inferTasks(roster, opener, track)
  const requested = options.tasks ?? [...(submitted?.values() ?? [])].flat()
  const tasks = allTasks(track).filter((task) => requested.includes(task))
  if (tasks.length === 0)
    throw new UserError('no-task', "Can't infer the task from the file names. Specify it, as in --task 1.1.")
  const previous = report.readManifest()
  if (options.tasks === undefined) checkInferredTasks(tasks, previous, folder)
  const learners = roster.learners.filter(({ name }) => shard === undefined || isInShard(shard, name))
  const { manifest, names } = extendManifest(previous, describeRun(roster, learners, tasks, options))
  for (const [name, own] of submitted ?? [])
    checkNothingErased(
      report,
      names.get(name) ?? name,
      tasks.filter((task) => !own.includes(task)),
    )
  if (options.isDefaultSeed) checkSeed(tasks, previous, options.seed)
  // Inferred tasks depend on classmates' files, so they must not decide which program is graded.
  const acceptsAnyName = options.tasks !== undefined && tasks.length === 1
  return {
    manifest: applyPoints(manifest, options.points ?? new Map()),
    learners: learners.map((learner) => ({
      name: names.get(learner.name) ?? learner.name,
      taskCount: tasks.length,
      async open() {
        const files = await opener.open(learner)
        return { files, submissions: selectSubmissions(files, tasks, track, { acceptsAnyName }) }
      },
    })),
  }
}

function addMappedLearners({ learners }: Roster, mapping: MappingRow[]): void {
  const known = new Set(learners.map(({ name }) => name))
  for (const name of new Set(mapping.map(({ learner }) => learner)))
    if (!known.has(name)) learners.push({ name, uploads: [] })
}

/** The tasks that each learner has a file for, by name. */
async function inferTasks(
  { learners }: Roster,
  opener: LearnerOpener,
  track: Track,
): Promise<Map<string, Task[]>> {
  const submitted = new Map<string, Task[]>()
  for (const learner of learners) {
    const files = await opener.open(learner)
    submitted.set(learner.name, [...findSubmittedTasks(files, track)])
    await files.close()
  }
  return submitted
}

/** `learners` are the part of the roster that this run grades. */
function describeRun(
  roster: Roster,
  learners: Roster['learners'],
  tasks: Task[],
  options: ClassOptions,
): ClassManifest {
  const { folder, version, seed, isolation, shard, cpuSeconds, mapping } = options
  const numbers = tasks.map(({ number }) => number)
  // Only one shard lists the files that belong to no learner.
  const unowned = shard === undefined || shard.part === 1 ? roster.skipped : []
  return {
    format: 'gossip-workbench-class/2',
    version,
    sectionFormat,
    seed,
    isolation,
    shard: shard && {
      ...shard,
      classSize: roster.learners.length,
      classHash: hashClass(roster, mapping),
      cpuSeconds,
    },
    tasks: tasks.map(({ number, title }) => ({
      task: number,
      title,
      isolation,
      source: basename(folder),
      seed,
    })),
    learners: sortLearners(
      learners.map(({ name, account, isLate }) => ({
        name,
        account,
        tasks: numbers,
        lateTasks: isLate ? numbers : [],
      })),
    ),
    files: unowned,
  }
}

function hashClass({ learners }: Roster, mapping: MappingRow[]): string {
  const uploads = learners.map(({ name, uploads }) => [name, uploads.map(({ path }) => path)])
  const rows = mapping.map(({ learner, task, file }) => [learner, task.number, file])
  return createHash('sha256')
    .update(JSON.stringify([uploads, rows]))
    .digest('hex')
    .slice(0, 12)
}

function checkShardOptions({ tasks, folder, report }: ClassOptions): void {
  if (tasks === undefined)
    throw new UserError(
      'shard-without-task',
      "A shard can't infer the tasks, because it reads only its own learners' files. Specify them, as in --task 1.1 1.2.",
    )
  if (isWithin(folder, report.path))
    throw new UserError(
      'report-in-class',
      `The other shards would mistake ${report.path} for a submission. Choose a folder outside ${folder} with --report.`,
    )
}

/** One learner who uploads last week's file again must not erase the whole class's grades for last week. */
function checkInferredTasks(tasks: Task[], previous: ClassManifest | undefined, folder: string): void {
  for (const { task, source } of previous?.tasks ?? [])
    if (source !== basename(folder) && tasks.some(({ number }) => number === task))
      throw new UserError(
        'task-already-graded',
        `${basename(folder)} has a file for task ${task}, but the report's grades for that task came from ${source}. Specify the tasks with --task. If you include ${task}, its grades are replaced.`,
      )
}

/** Every week's export may have the same folder name, so `checkInferredTasks` isn't enough. */
function checkNothingErased(report: ReportFolder, learner: string, unsubmitted: Task[]): void {
  for (const { number: task } of unsubmitted)
    if (report.readRecord({ learner, task })?.outcome.kind === 'graded')
      throw new UserError(
        'task-already-graded',
        `This run would erase grades for task ${task}, because a learner who has one now has no file for it. Specify the tasks with --task. If you include ${task}, its grades are replaced.`,
      )
}

/** Forgetting `--seed`, as when changing weights, must not regrade a task with the seed that learners practice with. */
function checkSeed(tasks: Task[], previous: ClassManifest | undefined, defaultSeed: number): void {
  for (const { task, seed = defaultSeed } of previous?.tasks ?? [])
    if (seed !== defaultSeed && tasks.some(({ number }) => number === task))
      throw new UserError(
        'seed-required',
        `Task ${task} was graded with seed ${seed}. Pass --seed ${seed} to keep those results, or another seed to grade it again.`,
      )
}

function checkFolders(folder: string, report: ReportFolder): void {
  if (!existsSync(folder)) throw new UserError('no-folder', `There is no folder ${folder}.`)
  if (!statSync(folder).isDirectory())
    throw new UserError('no-folder', `${folder} isn't a folder. If it's a zip archive, unzip it first.`)
  if (!isWithin(folder, report.path)) return
  // The roster leaves out the report folder, so it mustn't be a learner's.
  const isEmpty =
    !existsSync(report.path) || withDiskErrors(report.path, () => readdirSync(report.path)).length === 0
  if (dirname(report.path) !== folder || !(isEmpty || report.listOwnedFiles().size > 0))
    throw new UserError(
      'report-in-class',
      `The report folder ${report.path} overlaps the submissions folder. Choose a folder outside ${folder} with --report.`,
    )
}
