import { UserError } from '../common/user-error.ts'
import { loadTrack } from '../course/track/load.ts'
import { findPackageRoot } from '../course/track/root.ts'
import type { Task } from '../course/track/task.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import { type ExplorableGrader, isExplorable } from '../grading/explore/explore.ts'
import {
  type ExplorationProgress,
  maxSearchNodes,
  type RequestedSearchSize,
} from '../grading/explore/explore-sizes.ts'
import { exploreProgram, type ProgramExploration } from '../grading/grade/explore-program.ts'
import { loadGrader } from '../rules/grader/load-grader.ts'
import { bundleProgram } from '../runtime/build/bundle.ts'
import type { Sandbox } from '../runtime/sandbox/sandbox.ts'
import { saveRuns } from './saved-runs.ts'

const defaultSeconds = 10

/**
 * Model-checks a submission and saves any counterexample, without recording an attempt. Throws a UserError for an
 * unsupported task or size, and the abort reason if interrupted.
 */
export async function exploreSubmission(
  sandbox: Sandbox,
  submission: TaskSubmission,
  session: UserSession,
  limits: RequestedSearchSize & { seconds?: number },
  onProgress: (progress: ExplorationProgress) => void,
): Promise<ProgramExploration> {
  const { task, file } = submission
  const { nodes = 2, values = 1, seconds = defaultSeconds } = limits
  const grader = await loadExplorableGrader(task)
  const maxValues = grader.schedules.requests.length
  if (nodes < 2 || nodes > maxSearchNodes)
    throw new UserError('nodes', `--nodes must be from 2 to ${maxSearchNodes} for an exhaustive search.`)
  if (values > maxValues)
    throw new UserError('values', `--values must be from 1 to ${maxValues} in this task.`)
  const bundled = await bundleProgram(file)
  session.signal.throwIfAborted()
  const controller = new AbortController()
  session.signal.addEventListener('abort', () => controller.abort(), { once: true })
  const timeout = setTimeout(() => controller.abort(), seconds * 1000)
  const job = { task, grader, file, bundled, seed: 1, sandbox, now: session.now, signal: controller.signal }
  const result = await exploreProgram(job, limits, onProgress).finally(() => clearTimeout(timeout))
  session.signal.throwIfAborted()
  if (result.gradeResult !== undefined) saveRuns(submission, result.gradeResult, session)
  return result
}

export async function loadExplorableGrader(task: Task): Promise<ExplorableGrader> {
  const grader = await loadGrader(findPackageRoot(), task)
  if (isExplorable(grader)) return grader
  const supported = (await listExplorableTasks()).join(', ')
  throw new UserError('no-schedules', `Task ${task.number} can't be explored. Supported tasks: ${supported}.`)
}

async function listExplorableTasks(): Promise<string[]> {
  const root = findPackageRoot()
  const { tasks } = loadTrack(root)
  const graders = await Promise.all(tasks.map((task) => loadGrader(root, task)))
  return tasks.filter((_, index) => graders[index]?.schedules !== undefined).map(({ number }) => number)
}
