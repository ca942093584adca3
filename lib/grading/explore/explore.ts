import type { Task } from '../../course/track/task.ts'
import { explainInconclusiveRun } from '../../report/stopped-run.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Grader, ScheduleSpace } from '../../rules/grader/grader.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner, Sandbox } from '../../runtime/sandbox/sandbox.ts'
import type { CandidateSchedule, SearchStats } from '../../simulator/model-checker/search.ts'
import { hasFailed, type RunEvaluation } from '../evaluate/evaluate.ts'
import { runAndConfirm } from '../evaluate/run-and-confirm.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import { buildSearchConfig, scheduleToPlan } from './schedule-plan.ts'
import type { SearchSize } from './search-size.ts'

type Searcher = Pick<Sandbox, 'run' | 'search'>

export type ExplorableGrader = Grader & { schedules: ScheduleSpace }

export type ExploreOptions = {
  task: Task
  grader: ExplorableGrader
  program: Bundle
  sandbox: Searcher
  size: SearchSize
  onProgress?: (progress: { runs: number; histories: number }) => void
  signal?: AbortSignal
}

export type ExploreResult =
  /** No schedule of this size is a counterexample. */
  | { kind: 'holds'; stats: SearchStats }
  /** A counterexample: the program fails on this schedule, and the reference solution passes. */
  | { kind: 'counterexample'; evaluation: RunEvaluation }
  | { kind: 'aborted' }
  /** A schedule was too heavy to finish, so the search proves nothing. */
  | { kind: 'inconclusive'; explanation: string }
  /** The search itself crashed or hung. */
  | { kind: 'error'; detail: string }

export function isExplorable(grader: Grader): grader is ExplorableGrader {
  return grader.schedules !== undefined
}

/** False for real-time runners. */
export function canSearch(sandbox: ProgramRunner): sandbox is Searcher {
  return sandbox.search !== undefined
}

/**
 * Searches all schedules of one size. The model checker reports one candidate per distinct observable outcome, which is
 * then replayed in the simulator and evaluated with the task's checks.
 */
export async function exploreSchedules(options: ExploreOptions): Promise<ExploreResult> {
  const { task, grader, program, sandbox, size, onProgress, signal } = options
  const { schedules } = grader
  const controller = new AbortController()
  const stop = () => controller.abort()
  signal?.addEventListener('abort', stop, { once: true })
  if (signal?.aborted) stop()
  let counterexample: RunEvaluation | undefined
  let unfinished: Run | undefined
  let evaluationQueue = Promise.resolve()
  const evaluateCandidate = async (candidate: CandidateSchedule) => {
    if (counterexample !== undefined || unfinished !== undefined || signal?.aborted) return
    const evaluation = await runAndConfirm(
      { task, grader, program, sandbox },
      scheduleToPlan(schedules, size, candidate),
    )
    if (evaluation === undefined || !hasFailed(evaluation)) return
    if (classifyRun(evaluation) === 'inconclusive') unfinished = evaluation.run
    else counterexample = evaluation
    controller.abort()
  }
  const result = await sandbox.search(program, {
    config: buildSearchConfig(schedules, size),
    onCandidate(candidate) {
      evaluationQueue = evaluationQueue.then(() => evaluateCandidate(candidate))
      // Stop searching on an error. The `await` below rethrows it.
      evaluationQueue.catch(() => controller.abort())
    },
    ...(onProgress && { onProgress }),
    signal: controller.signal,
  })
  signal?.removeEventListener('abort', stop)
  await evaluationQueue
  if (counterexample !== undefined) return { kind: 'counterexample', evaluation: counterexample }
  if (unfinished !== undefined)
    return { kind: 'inconclusive', explanation: explainInconclusiveRun(unfinished).fatalError }
  // An abort may have skipped some candidates even though the search finished.
  if (signal?.aborted) return { kind: 'aborted' }
  return result.kind === 'searched' ? { kind: 'holds', stats: result.stats } : result
}
