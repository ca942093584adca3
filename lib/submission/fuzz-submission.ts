import { UserError } from '../common/user-error.ts'
import { defaultSeed } from '../course/track/default-seed.ts'
import { allTasks, loadTrack } from '../course/track/load.ts'
import { findPackageRoot } from '../course/track/root.ts'
import type { Task } from '../course/track/task.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import { type FuzzProgress, type FuzzResult, fuzz } from '../grading/grade/fuzz.ts'
import type { Grader } from '../rules/grader/grader.ts'
import { loadGrader } from '../rules/grader/load-grader.ts'
import { getGeneratedScenarios } from '../rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import { saveRuns } from './saved-runs.ts'

const defaultSeconds = 10

/**
 * Fuzzes a submission and saves any failing run, without recording an attempt. Throws a UserError for a task without a
 * fault model, and the abort reason if interrupted.
 */
export async function fuzzSubmission(
  sandbox: ProgramRunner,
  submission: TaskSubmission,
  session: UserSession,
  { runs, seconds = defaultSeconds, seed = defaultSeed }: { runs?: number; seconds?: number; seed?: number },
  onProgress: (progress: FuzzProgress) => void,
): Promise<FuzzResult> {
  const { task, file } = submission
  const job = { task, grader: await loadFuzzableGrader(task), file, seed, sandbox, now: session.now }
  const result = await fuzz(job, runs === undefined ? { seconds } : { runs }, onProgress)
  session.signal.throwIfAborted()
  if (result.failure !== undefined) saveRuns(submission, result.failure, session)
  return result
}

export async function loadFuzzableGrader(task: Task): Promise<Grader> {
  const root = findPackageRoot()
  const grader = await loadGrader(root, task)
  if (getGeneratedScenarios(grader).length > 0) return grader
  const supported: string[] = []
  for (const other of allTasks(loadTrack(root)))
    if (getGeneratedScenarios(await loadGrader(root, other)).length > 0) supported.push(other.number)
  throw new UserError(
    'no-fault-model',
    `Task ${task.number} has no faults to generate. Supported tasks: ${supported.join(', ')}.`,
  )
}
