import { hash } from 'node:crypto'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { groupBy } from '../../common/collections.ts'
import { UserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { extendManifest } from './extend-manifest.ts'
import { applyPoints, type TaskPoints } from './gradebook/gradebook.ts'
import type { NamingChoice } from './intake/export-names.ts'
import { LearnerOpener } from './intake/learner-files.ts'
import { checkNewNames, listNewcomers } from './intake/learners.ts'
import { describeMaps, type MappingRow } from './intake/mapping.ts'
import { type FolderLayout, type Roster, readRoster } from './intake/roster.ts'
import { findSubmittedTasks, type Intake, selectSubmissions } from './intake/submissions.ts'
import { isWithin } from './isolation/files.ts'
import { type ClassManifest, type ClassMap, type ClassTask, reportFormat } from './records/records.ts'
import { isInShard, type Shard } from './records/shard.ts'
import { type ReportFolder, transientPrefix } from './report-folder.ts'

export type ClassOptions = Pick<ClassManifest, 'version' | 'isolation' | 'worksheets' | 'assignments'> & {
  /** The real path of the class folder. */
  folder: string
  layout?: FolderLayout
  naming?: NamingChoice | undefined
  report: ReportFolder
  tempFolder: string
  track: Track
  /** Defaults to the tasks that files are named after. */
  tasks: Task[] | undefined
  /** Undefined without `--map`, which leaves an earlier run's map in force. */
  mapping: MappingRow[] | undefined
  /** The teacher's `--seed`. */
  seed: number | undefined
  /** Called for each new task. */
  drawSeed(): number
  points: TaskPoints
  shard?: Shard | undefined
  /** Recorded so that `class merge` can compare the shards' limits. */
  cpuSeconds?: number | undefined
}

/** A learner whose files stay packed until `open` is called. It returns one submission for each task. */
export type PlannedLearner = {
  id: string
  source: string
  isLate: boolean
  /** This run's maps, if it has `--map`. */
  maps: ClassMap[]
  taskCount: number
  open(): Promise<Intake>
}

/** Decides what to grade. Throws a UserError if the folders or options are unusable. */
export async function planClass(
  options: ClassOptions,
): Promise<{ manifest: ClassManifest; learners: PlannedLearner[]; roster: Roster; newcomers: string[] }> {
  const { folder, report, tempFolder, track, shard } = options
  checkFolders(folder, report)
  if (shard !== undefined) checkShardOptions(options)
  const previous = report.readManifest()
  const roster = readRoster(folder, report.path, options.layout, previous?.entries, options.naming)
  const mapping = respellLearners(options.mapping ?? [], roster)
  addMappedLearners(roster, mapping)
  const opener = new LearnerOpener(roster, mapping, folder, tempFolder)
  if (roster.learners.length === 0)
    throw new UserError(
      'no-learners',
      `${folder} has no submissions. Expected a folder, a program or a zip archive for each learner.`,
    )
  const requested = options.tasks ?? (await inferTasks(roster, opener, track))
  const tasks = allTasks(track).filter((task) => requested.includes(task))
  if (tasks.length === 0)
    throw new UserError('no-task', "Can't infer the task from the file names. Specify it, as in --task 1.1.")
  if (options.tasks === undefined) checkInferredTasks(tasks, previous, folder)
  const learners = roster.learners.filter(({ id }) => shard === undefined || isInShard(shard, id))
  const settings = chooseSettings(tasks, previous?.tasks ?? [], options)
  const maps = options.mapping ? describeMaps(mapping, roster, tasks, folder) : []
  const manifest = extendManifest(previous, { ...describeRun(roster, learners, settings, options), maps })
  if (options.naming !== 'plain') {
    const { entries } = describeRun(roster, roster.learners, settings, options)
    checkNewNames({ ...manifest, entries }, previous?.entries ?? [])
  }
  // Inferred tasks depend on classmates' files, so they must not decide which program is graded.
  const acceptsAnyName = options.tasks !== undefined && tasks.length === 1
  const reportTasks = manifest.tasks.map(({ task }) => task)
  return {
    roster,
    newcomers: listNewcomers(manifest, previous),
    manifest: applyPoints(manifest, options.points),
    learners: learners.map((learner) => ({
      id: learner.id,
      source: basename(folder),
      isLate: learner.uploads.some(({ isLate }) => isLate),
      maps,
      taskCount: tasks.length,
      open: async () =>
        selectSubmissions(await opener.open(learner), tasks, track, { acceptsAnyName, reportTasks }),
    })),
  }
}

/** A typed or pasted name can differ invisibly from a folder's, as in how an accent or a space is encoded. */
function respellLearners(mapping: MappingRow[], { learners }: Roster): MappingRow[] {
  const byName = groupBy(learners, ({ name }) => name.normalize('NFKC'))
  return mapping.map((row) => {
    const [match, rival] = byName.get(row.learner.normalize('NFKC')) ?? []
    return match && !rival ? { ...row, learner: match.name } : row
  })
}

function addMappedLearners({ learners }: Roster, mapping: MappingRow[]): void {
  const known = new Set(learners.map(({ name }) => name))
  const displayNames = new Map(learners.map(({ displayName, name }) => [displayName, name]))
  for (const name of new Set(mapping.map(({ learner }) => learner))) {
    if (known.has(name)) continue
    if (displayNames.has(name))
      throw new UserError(
        'ambiguous-learner',
        `Can't tell which ${name} --map means. Add the learner's ID, as in "${displayNames.get(name)}".`,
      )
    learners.push({ id: `name:${name}`, name, displayName: name, prefix: '', uploads: [] })
  }
}

/** The tasks that any learner has a file for. */
async function inferTasks({ learners }: Roster, opener: LearnerOpener, track: Track): Promise<Task[]> {
  const submitted = new Set<Task>()
  for (const learner of learners) {
    const files = await opener.open(learner)
    for (const task of findSubmittedTasks(files, track)) submitted.add(task)
    await files.close()
  }
  return [...submitted]
}

/**
 * Without `--seed`, a task keeps its seed, so that resuming regrades nothing and late work gets the same runs.
 * A new task gets a seed of its own, because a learner can compute an earlier task's from its page.
 */
function chooseSettings(tasks: Task[], saved: ClassTask[], options: ClassOptions): ClassTask[] {
  const { seed, drawSeed, points } = options
  return tasks.map(({ number, title }) => ({
    task: number,
    title,
    seed: seed ?? saved.find(({ task }) => task === number)?.seed ?? drawSeed(),
    points: points.get(number),
  }))
}

/** `learners` are the part of the roster that this run grades. */
function describeRun(
  roster: Roster,
  learners: Roster['learners'],
  settings: ClassTask[],
  options: ClassOptions,
): ClassManifest {
  const { folder, version, isolation, shard, cpuSeconds, mapping = [], worksheets } = options
  const source = basename(folder)
  const numbers = settings.map(({ task }) => task)
  // Only one shard lists the files that belong to no learner.
  const unowned = shard === undefined || shard.part === 1 ? roster.skipped : []
  return {
    format: reportFormat,
    version,
    isolation,
    shard: shard && {
      ...shard,
      classSize: roster.learners.length,
      classHash: hashClass(roster, mapping),
      cpuSeconds,
      source,
      tasks: settings,
    },
    tasks: settings,
    entries: learners.map(({ id, displayName, account, prefix, uploads }) => ({
      id,
      name: displayName,
      account,
      prefix,
      source,
      tasks: numbers,
      isOnlyMapped: uploads.length === 0 || undefined,
    })),
    emails: {},
    worksheets,
    assignments: options.assignments,
    attempts: {},
    isFinished: false,
    files: unowned,
  }
}

function hashClass({ learners }: Roster, mapping: MappingRow[]): string {
  const uploads = learners.map(({ name, uploads }) => [name, uploads.map(({ path }) => path)])
  const rows = mapping.map(({ learner, task, file }) => [learner, task.number, file])
  return hash('sha256', JSON.stringify([uploads, rows])).slice(0, 12)
}

function checkShardOptions({ tasks, seed, folder, report }: ClassOptions): void {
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
  if (seed === undefined)
    throw new UserError(
      'shard-without-seed',
      "A shard can't choose a seed, because all shards need the same one. " +
        'Pass each one the same --seed, a random number of 12 digits, and keep it from your learners.',
    )
}

/**
 * Rejects an inferred task whose grades in the report came from another folder.
 * A file for last week's task may be late work or a leftover, and only the teacher knows whether it counts.
 */
function checkInferredTasks(tasks: Task[], previous: ClassManifest | undefined, folder: string): void {
  for (const { number } of tasks) {
    const graded = previous?.entries.filter((entry) => entry.tasks.includes(number)) ?? []
    if (graded[0] && graded.every(({ source }) => source !== basename(folder)))
      throw new UserError(
        'task-already-graded',
        `${basename(folder)} has a file for task ${number}, ` +
          `but the report's grades for that task came from ${graded[0].source}. ` +
          `Specify the tasks with --task. If you include ${number}, its files count as new attempts.`,
      )
  }
}

function checkFolders(folder: string, report: ReportFolder): void {
  if (!existsSync(folder)) throw new UserError('no-folder', `There is no folder ${folder}.`)
  if (!statSync(folder).isDirectory())
    throw new UserError('no-folder', `${folder} isn't a folder. If it's a zip archive, unzip it first.`)
  if (!isWithin(folder, report.path)) return
  // The roster leaves out the report folder, so it mustn't be a learner's.
  const isEmpty =
    !existsSync(report.path) ||
    withDiskErrors(report.path, () => readdirSync(report.path)).every((name) =>
      name.startsWith(transientPrefix),
    )
  if (dirname(report.path) !== folder || !(isEmpty || report.listOwnedFiles().size > 0))
    throw new UserError(
      'report-in-class',
      `The report folder ${report.path} overlaps the submissions folder. Choose a folder outside ${folder} with --report.`,
    )
}
