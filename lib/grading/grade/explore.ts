import { solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { type BundleResult, bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { ProgramRunner, Sandbox } from '../../runtime/sandbox/sandbox.ts'
import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { CandidateSchedule, SearchStats } from '../../simulator/model-checker/search.ts'
import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { evaluateRun, isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import type { Grader, ScheduleSpace } from './grader.ts'
import { buildSearchConfig, type SearchSize, scheduleToPlan } from './schedule-plan.ts'

type Searcher = Pick<Sandbox, 'run' | 'search'>

export type ExplorableGrader = Grader & { schedules: ScheduleSpace }

export type ExploreOptions = {
  task: Task
  grader: ExplorableGrader
  program: Bundle
  sandbox: Searcher
  size: SearchSize
  /** The effort that the search may take, where time is not the limit; see `Search`. */
  maxEffort?: number
  onProgress?: (soFar: { runs: number; histories: number }) => void
  signal?: AbortSignal
}

export type ExploreResult =
  /** No schedule of this size breaks the program, or none of those that there was time for. */
  | { kind: 'holds'; stats: SearchStats }
  /** This one does: the task's own checks refuse its run, and our solution passes them in it. */
  | { kind: 'breaks'; evaluation: RunEvaluation }
  | { kind: 'aborted' }
  | { kind: 'broken'; how: string }

export function isExplorable(grader: Grader): grader is ExplorableGrader {
  return grader.schedules !== undefined
}

/** Not where programs run in real time. */
export function canSearch(sandbox: ProgramRunner): sandbox is Searcher {
  return sandbox.search !== undefined
}

/**
 * Searches all schedules of a size. Of those that end alike, for clients and for whoever looks at the nodes, the first is
 * run by the simulator, and judged by the task's checks as any other run is.
 */
export async function exploreSchedules(job: ExploreOptions): Promise<ExploreResult> {
  const { grader, program, sandbox, size, maxEffort = Number.MAX_SAFE_INTEGER, onProgress, signal } = job
  const { schedules } = grader
  const found = new AbortController()
  const stop = () => found.abort()
  signal?.addEventListener('abort', stop, { once: true })
  if (signal?.aborted) stop()
  let breaking: RunEvaluation | undefined
  let reference: BundleResult | undefined
  let judging = Promise.resolve()
  const judgeNext = async (ending: CandidateSchedule) => {
    if (breaking !== undefined || signal?.aborted) return
    const plan = scheduleToPlan(schedules, size, ending)
    const refused = await refusal(job, program, plan)
    if (refused === undefined) return
    reference ??= await bundleProgram(solutionFile(job.task))
    if (reference.kind === 'build-error') throw new HarnessFailure(reference.problem.message)
    if ((await refusal(job, reference.bundle, plan)) !== undefined) return
    breaking = refused
    found.abort()
  }
  const searched = await sandbox.search(program, {
    ...{ config: buildSearchConfig(schedules, size), maxCost: maxEffort },
    onCandidate(ending) {
      judging = judging.then(() => judgeNext(ending))
      // Whoever awaits it below hears of it; to go on searching would be in vain.
      judging.catch(() => found.abort())
    },
    ...(onProgress && { onProgress }),
    signal: found.signal,
  })
  signal?.removeEventListener('abort', stop)
  await judging
  if (breaking !== undefined) return { kind: 'breaks', evaluation: breaking }
  // The search may be over while some of its endings haven't been judged.
  if (signal?.aborted) return { kind: 'aborted' }
  return searched.kind === 'searched' ? { kind: 'holds', stats: searched.stats } : searched
}

async function refusal(
  { grader, sandbox }: ExploreOptions,
  program: Bundle,
  plan: Plan,
): Promise<RunEvaluation | undefined> {
  const traces: Trace[] = []
  await sandbox.run(program, [plan], (trace) => traces.push(trace))
  const [trace] = traces
  if (trace === undefined) return undefined
  const judgement = evaluateRun(grader, { trace, index: indexTrace(trace) })
  return trace.end.kind !== 'finished' || judgement.findings.some(isRequiredFailure) ? judgement : undefined
}
