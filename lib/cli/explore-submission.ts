import { loadTrack } from '../course/track/load.ts'
import { findPackageRoot } from '../course/track/root.ts'
import type { Task } from '../course/track/task.ts'
import { type ExplorableGrader, isExplorable } from '../grading/grade/explore.ts'
import { exploreProgram, type ProgramExploration } from '../grading/grade/explore-program.ts'
import {
  type ExplorationProgress,
  maxSearchNodes,
  type RequestedSearchSize,
} from '../grading/grade/explore-sizes.ts'
import { loadGrader } from '../grading/grade/load-grader.ts'
import { bundleProgram } from '../runtime/sandbox/bundle.ts'
import type { Sandbox } from '../runtime/sandbox/sandbox.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { CliContext } from './context.ts'
import { saveRuns } from './saved-runs.ts'
import type { TaskSubmission } from './submission.ts'

const usualSeconds = 10

/**
 * Searches a submission's schedules and keeps the run that breaks it; the learner's record stays as it is. Throws a
 * UserError for a task or size that can't be searched, and the signal's reason when that aborts.
 */
export async function exploreSubmission(
  sandbox: Sandbox,
  submission: TaskSubmission,
  context: CliContext,
  wanted: RequestedSearchSize & { seconds?: number },
  onProgress: (searching: ExplorationProgress) => void,
): Promise<ProgramExploration> {
  const { task, file } = submission
  const { nodes = 2, values = 1, seconds = usualSeconds } = wanted
  const grader = await loadExplorableGrader(task)
  const most = grader.schedules.requests.length
  if (nodes < 2 || nodes > maxSearchNodes) throw new UserError('nodes', fewNodes)
  if (values > most) throw new UserError('values', `--values must be from 1 to ${most} in this task.`)
  const bundled = await bundleProgram(file)
  context.signal.throwIfAborted()
  const end = new AbortController()
  context.signal.addEventListener('abort', () => end.abort(), { once: true })
  const timeout = setTimeout(() => end.abort(), seconds * 1000)
  const job = { task, grader, file, bundled, seed: 1, sandbox, now: context.now, signal: end.signal }
  const found = await exploreProgram(job, wanted, onProgress).finally(() => clearTimeout(timeout))
  context.signal.throwIfAborted()
  if (found.gradeResult !== undefined) saveRuns(submission, found.gradeResult, context)
  return found
}

/** Throws a UserError that names the tasks that can be searched, if this one can't. */
export async function loadExplorableGrader(task: Task): Promise<ExplorableGrader> {
  const grader = await loadGrader(findPackageRoot(), task)
  if (isExplorable(grader)) return grader
  throw new UserError('no-schedules', notSearched(task.number, await searchedTasks()))
}

async function searchedTasks(): Promise<string[]> {
  const root = findPackageRoot()
  const { tasks } = loadTrack(root)
  const graders = await Promise.all(tasks.map((task) => loadGrader(root, task)))
  return tasks.filter((_, place) => graders[place]?.schedules !== undefined).map(({ number }) => number)
}

const notSearched = (task: string, others: string[]) =>
  `Schedules can be searched in ${others.join(', ')}, but not in ${task}.`
const fewNodes = `--nodes must be from 2 to ${maxSearchNodes}: with more there are too many schedules to try them all.`
