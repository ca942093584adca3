import { dirname, posix } from 'node:path'
import { groupBy } from '../../../common/collections.ts'
import { getLanguage } from '../../../common/language.ts'
import { allTasks, type Track } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import { submissionLimitsText } from '../isolation/files.ts'
import type { ClassAttempt } from '../records/records.ts'
import { limitSkipped, mayHideProgram, type SkippedFile, shortenPath } from '../records/skipped.ts'
import { describeUnsupported } from '../records/unsupported.ts'
import { describeUnreadUpload, findSourceDoubt } from './doubts.ts'
import {
  assignRoles,
  type FileRole,
  findModules,
  hasToolingName,
  isTooling,
  listNamedTasks,
  matchTask,
  restoreName,
} from './file-roles.ts'
import { isProgram, type NamedFile, type SubmittedFile, stripExtension } from './inventory.ts'
import type { LearnerFiles } from './learner-files.ts'
import { SourceReader } from './source-reader.ts'
import { findGoHelpers, hasWorkspacePath } from './workspace-layout.ts'

/** A learner's program for a task, or the reason there is none to grade. */
export type ClassSubmission = { learner: LearnerFiles; task: Task } & Decision

/** One submission for each task, and the role of each file. */
export type Intake = { files: LearnerFiles; submissions: ClassSubmission[]; roles: Map<NamedFile, FileRole> }

/** A task has several `programs` only if a workspace answers it in several languages. */
type Selection = { kind: 'program'; programs: SubmittedFile[] } | { kind: 'missing' | 'refused'; why: string }

/** A selection, with what the teacher should know about it. */
type Decision = Selection & Pick<ClassAttempt, 'intake'>

const maxRecordedHashes = 100

/** The tasks that a learner's files are named after or mapped to. */
export function findSubmittedTasks(learner: LearnerFiles, track: Track): Set<Task> {
  const work = learner.files.filter(
    ({ name, isAlias }) => !isAlias && (isProgram(name) || describeUnsupported(name)),
  )
  const named = work.flatMap(({ name }) => matchFileOrFolder(name, track) ?? [])
  return new Set([...named, ...(learner.mapped?.keys() ?? [])])
}

/**
 * Picks one learner's program for each task, and accounts for the other files. With `acceptsAnyName`, a program needn't
 * be named after its task. `reportTasks` are the numbers of the tasks that this run or an earlier one grades.
 */
export function selectSubmissions(
  learner: LearnerFiles,
  tasks: Task[],
  track: Track,
  { acceptsAnyName, reportTasks }: { acceptsAnyName: boolean; reportTasks: string[] },
): Intake {
  const reader = new SourceReader()
  const selections = placePrograms(learner, acceptsAnyName ? tasks : [], track, reader)
  const roles = assignRoles(learner, listPlaced(selections), track, reader)
  const listFiles = (role: FileRole) =>
    [...roles.keys()]
      .filter((file) => roles.get(file) === role)
      .map((file) => ({ ...file, named: listNamedTasks(file, track) }))
  const unplaced = listFiles('unplaced')
  const stubs = listFiles('stub')
  const placed = [...listFiles('placed'), ...listFiles('module')]
    .slice(0, maxRecordedHashes)
    .flatMap((file) => reader.inspect(file).hash ?? [])
  // A name like 1.2/main.ts may be a mistake or a version number, unless the teacher expects that task.
  const isUnexpected = (task: Task) => !reportTasks.includes(task.number) && !learner.mapped?.has(task)
  const [misnamed] = [
    ...listPlaced(new Map([...selections].filter(([task]) => isUnexpected(task)))),
    ...unplaced.filter(({ named }) => named.every(isUnexpected)),
  ]
  const hasCode = selections.size > 0 || [...roles.values()].some((role) => role !== 'other')
  const contenders = learner.files.filter(
    (file) => roles.get(file) === 'stub' || (roles.get(file) === 'unplaced' && isContender(file, reader)),
  )

  /** An ungraded file that may be the task's program, because it names that task or none. */
  const findRival = (task: Task) =>
    unplaced.find(({ named }) => named.includes(task)) ?? unplaced.find(({ named }) => named.length === 0)

  function describeDoubt(task: Task, rival: NamedFile | undefined): string | undefined {
    const unread = learner.skipped.find((file) => mayHideProgram(file, { hasProgram: selections.has(task) }))
    return unread ? describeUnread(unread) : rival && describeUnplaced(rival, task, learner)
  }

  /** Keeps the selection, unless the program's source is in doubt or another file is as likely. */
  function reviewSelection(task: Task, selection: Selection): Decision {
    const programs = listPrograms(selection)
    const doubts = programs.flatMap((program) => findSourceDoubt(program, learner.files, reader) ?? [])
    const sourceDoubt = doubts.find(({ affects }) => affects === 'any-result') ?? doubts[0]
    if (sourceDoubt?.affects === 'any-result') return { kind: 'refused', why: sourceDoubt.why }
    if (learner.mapped?.has(task)) return { ...selection, intake: sourceDoubt && { doubt: sourceDoubt.why } }
    const alternatives = programs.flatMap((program) =>
      listAlternatives(program, contenders, task, track, reader),
    )
    if (alternatives.length > 0) return refuseToChoose([...programs, ...new Set(alternatives)])
    return { ...selection, intake: { doubt: sourceDoubt?.why ?? describeDoubt(task, findRival(task)) } }
  }

  /** A task without a program counts as missing only if no other file could be that program. */
  function explainAbsence(task: Task): Decision {
    const stub = stubs.find(({ named }) => named.includes(task) || (acceptsAnyName && named.length === 0))
    // An unchanged stub already explains the absence, so a file with another task's name raises no doubt.
    const rival = findRival(task) ?? (stub ? undefined : misnamed)
    const doubt = describeDoubt(task, rival)
    if (doubt)
      return { kind: 'refused', why: doubt, intake: { unplaced: rival && reader.inspect(rival).hash } }
    const unreadUpload = describeUnreadUpload(learner, task, track, { hasCode })
    if (unreadUpload) return { kind: 'refused', why: unreadUpload }
    const reason = stub
      ? `${shortenPath(stub.path)} is the unchanged stub`
      : 'no file is a program for this task'
    const why = learner.files.length === 0 ? 'Not submitted.' : `Not submitted: ${reason}.`
    return { kind: 'missing', why, intake: { placed } }
  }

  const submissions = tasks.map((task): ClassSubmission => {
    const selection = selections.get(task)
    return { learner, task, ...(selection ? reviewSelection(task, selection) : explainAbsence(task)) }
  })
  return { files: learner, submissions, roles }
}

/** A bounded list of the files that grading didn't use. */
export function listUnusedFiles({ files, roles }: Intake, isUsed: (path: string) => boolean): SkippedFile[] {
  const listed = new Map(files.skipped.map((file) => [file.path, file]))
  const setAside = new Set(files.setAside)
  for (const [file, role] of roles) {
    const { path, name } = file
    if (listed.has(path)) continue
    if (role === 'unplaced' || role === 'stub') listed.set(path, { path, reason: role })
    else if (!setAside.has(file) && !isUsed(path))
      listed.set(path, { path, reason: isProgram(name) ? 'unused' : 'unsupported' })
  }
  return limitSkipped([...listed.values()])
}

/** Covers the whole track, so that last week's program isn't mistaken for this week's. `openTasks` accept any name. */
function placePrograms(
  learner: LearnerFiles,
  openTasks: Task[],
  track: Track,
  reader: SourceReader,
): Map<Task, Selection> {
  const helpers = findGoHelpers(learner.files, track, reader)
  const programs = learner.files
    .filter(({ name, isAlias }) => isProgram(name) && !isAlias)
    .filter((file) => !helpers.has(file) && !reader.inspect(file).isStub && !isTooling(file, reader))
  const byTask = groupBy(programs, ({ name }) => matchFileOrFolder(name, track))
  const selections = new Map<Task, Selection>()
  const place = (task: Task, candidates: SubmittedFile[] = []) => {
    const fitting = candidates.filter((file) => (matchTask(restoreName(file.name), track) ?? task) === task)
    const selection = selectInEachLanguage(learner.mapped?.get(task) ?? fitting, task, track, reader)
    if (selection) selections.set(task, selection)
  }
  for (const task of allTasks(track)) place(task, byTask.get(task))
  const modules = findModules(listPlaced(selections), learner.files, reader)
  const unnamed = byTask
    .get(undefined)
    ?.filter((file) => !modules.has(file.path) || reader.inspect(file).isEntryPoint)
  for (const task of openTasks) if (!selections.has(task)) place(task, unnamed)
  return selections
}

function listPlaced(selections: Map<Task, Selection>): SubmittedFile[] {
  return [...selections.values()].flatMap(listPrograms)
}

function listPrograms(selection: Selection): SubmittedFile[] {
  return selection.kind === 'program' ? selection.programs : []
}

/** A workspace has a place for the task in each language. A learner who edited both has made two attempts. */
function selectInEachLanguage(
  candidates: SubmittedFile[],
  task: Task,
  track: Track,
  reader: SourceReader,
): Selection | undefined {
  const inWorkspace = candidates.filter((file) => hasWorkspacePath(file, task))
  const byLanguage = groupBy(inWorkspace, ({ name }) => getLanguage(name))
  if (byLanguage.size < 2) return select(candidates, track, reader)
  const selections = [...byLanguage.values()].flatMap((files) => select(files, track, reader) ?? [])
  const refusal = selections.find(({ kind }) => kind !== 'program')
  return refusal ?? { kind: 'program', programs: selections.flatMap(listPrograms) }
}

function select(candidates: SubmittedFile[], track: Track, reader: SourceReader): Selection | undefined {
  // A file that loses a tie-break is unplaced, so a wrong choice can't cause a zero. See also `listAlternatives`.
  const preferences: ((file: SubmittedFile) => boolean)[] = [
    ({ name }) => matchTask(name, track) !== undefined,
    ({ name }) => !hasToolingName(name),
    (file) => reader.inspect(file).isEntryPoint,
    ({ isArchived }) => !isArchived,
  ]
  const [program, ...otherMatches] = preferences.reduce((files, isPreferred) => {
    const preferred = files.filter(isPreferred)
    return preferred.length > 0 ? preferred : files
  }, candidates)
  if (program === undefined) return undefined
  const problem = describeUnsupported(program.name)
  if (problem) return { kind: 'refused', why: `${shortenPath(program.path)} ${problem}` }
  return otherMatches.length === 0
    ? { kind: 'program', programs: [program] }
    : refuseToChoose([program, ...otherMatches])
}

/** Whether a file could be a whole answer in any language, unlike a helper or a backup. */
function isContender(file: SubmittedFile, reader: SourceReader): boolean {
  if (!(isProgram(file.name) || describeUnsupported(file.name))) return false
  const { isEntryPoint, handlesMessages } = reader.inspect(file)
  return isEntryPoint || handlesMessages
}

/**
 * The files that the learner may have meant instead of `program`. Even a pass can't settle that, because the program may
 * be a starter's example. Only the paths that we tell learners to use outrank a file that names no task, or
 * an unchanged stub at one of those paths.
 */
function listAlternatives(
  program: SubmittedFile,
  contenders: SubmittedFile[],
  task: Task,
  track: Track,
  reader: SourceReader,
): SubmittedFile[] {
  const isExpected = hasExpectedPath(program, task)
  const { hash } = reader.inspect(program)
  return contenders.filter((file) => {
    if (hash !== undefined && reader.inspect(file).hash === hash) return false
    if (reader.inspect(file).isStub) return !isExpected && hasExpectedPath(file, task)
    if (isExpected) return matchFileOrFolder(file.name, track) === task
    const named = listNamedTasks(file, track)
    return named.length === 0 || named.includes(task)
  })
}

function hasExpectedPath(program: SubmittedFile, task: Task): boolean {
  const { name, file, root } = program
  const isNamedByNumber = posix.basename(stripExtension(name)) === task.number && dirname(file) === root
  return isNamedByNumber || hasWorkspacePath(program, task)
}

function refuseToChoose(candidates: SubmittedFile[]): Selection {
  const paths = candidates.slice(0, 3).map(({ path }) => shortenPath(path))
  const examples = paths.join(', ')
  return {
    kind: 'refused',
    why:
      `${candidates.length} files may be the program for this task, including ${examples}. Submit only one. ` +
      'In a class, the teacher can also choose one with --map.',
  }
}

function describeUnread({ path, reason }: SkippedFile): string {
  const advice =
    reason === 'not-found'
      ? 'Correct its path in the --map file'
      : "Replace it with the program's source files"
  const limits = reason === 'too-large' ? `The limits are ${submissionLimitsText}. ` : ''
  return (
    `${shortenPath(path)} was skipped (${reason}), and may hold the program for this task. ${limits}` +
    `${advice}, and grade again.`
  )
}

function describeUnplaced({ path, name }: NamedFile, { number }: Task, { files }: LearnerFiles): string {
  const isMappable = isProgram(name) && files.some((file) => file.path === path)
  const mapAdvice = isMappable ? ' In a class, the teacher can also choose one with --map.' : ''
  const problem =
    describeUnsupported(name) ??
    `wasn't graded, and may be the program for this task. Submit one program, named like ${number}.ts.${mapAdvice}`
  return `${shortenPath(path)} ${problem}`
}

function matchFileOrFolder(path: string, track: Track): Task | undefined {
  return matchTask(path, track) ?? matchTask(posix.dirname(path), track)
}
