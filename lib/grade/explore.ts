import type { Ending, Figures } from '../explore/search.ts'
import { HarnessFailure } from '../protocol/harness-failure.ts'
import { type Bundled, bundleProgram } from '../sandbox/bundle.ts'
import type { Bundle } from '../sandbox/place.ts'
import type { Runner, Sandbox } from '../sandbox/sandbox.ts'
import { gatherFacts } from '../trace/facts.ts'
import type { Plan } from '../trace/plan.ts'
import type { Trace } from '../trace/trace.ts'
import { solutionFile } from '../track/solutions.ts'
import type { Task } from '../track/task.ts'
import type { Grader, Schedules } from './grader.ts'
import { isRequiredFailure, type Judgement, judge } from './judge.ts'
import { planOfSchedule, type Size, settingOf } from './schedule-plan.ts'

type Searcher = Pick<Sandbox, 'run' | 'search'>

export type Explorable = Grader & { schedules: Schedules }

export type ExploreJob = {
  task: Task
  grader: Explorable
  program: Bundle
  sandbox: Searcher
  size: Size
  /** The effort that the search may take, where time is not the limit; see `Search`. */
  most?: number
  onProgress?: (soFar: { runs: number; histories: number }) => void
  signal?: AbortSignal
}

export type Explored =
  /** No schedule of this size breaks the program, or none of those that there was time for. */
  | { kind: 'holds'; figures: Figures }
  /** This one does: the task's own checks refuse its run, and our solution passes them in it. */
  | { kind: 'breaks'; judgement: Judgement }
  | { kind: 'aborted' }
  | { kind: 'broken'; how: string }

export function explorable(grader: Grader): grader is Explorable {
  return grader.schedules !== undefined
}

/** Not where programs run in real time. */
export function canSearch(sandbox: Runner): sandbox is Searcher {
  return sandbox.search !== undefined
}

/**
 * Searches all schedules of a size. Of those that end alike, for clients and for whoever looks at the nodes, the first is
 * run by the simulator, and judged by the task's checks as any other run is.
 */
export async function explore(job: ExploreJob): Promise<Explored> {
  const { grader, program, sandbox, size, most = Number.MAX_SAFE_INTEGER, onProgress, signal } = job
  const { schedules } = grader
  const found = new AbortController()
  const stop = () => found.abort()
  signal?.addEventListener('abort', stop, { once: true })
  if (signal?.aborted) stop()
  let breaking: Judgement | undefined
  let reference: Bundled | undefined
  let judging = Promise.resolve()
  const judgeNext = async (ending: Ending) => {
    if (breaking !== undefined || signal?.aborted) return
    const plan = planOfSchedule(schedules, size, ending)
    const refused = await refusal(job, program, plan)
    if (refused === undefined) return
    reference ??= await bundleProgram(solutionFile(job.task))
    if (reference.kind === 'build-error') throw new HarnessFailure(reference.problem.message)
    if ((await refusal(job, reference.bundle, plan)) !== undefined) return
    breaking = refused
    found.abort()
  }
  const searched = await sandbox.search(program, {
    ...{ setting: settingOf(schedules, size), most },
    onEnding(ending) {
      judging = judging.then(() => judgeNext(ending))
      // Whoever awaits it below hears of it; to go on searching would be in vain.
      judging.catch(() => found.abort())
    },
    ...(onProgress && { onProgress }),
    signal: found.signal,
  })
  signal?.removeEventListener('abort', stop)
  await judging
  if (breaking !== undefined) return { kind: 'breaks', judgement: breaking }
  // The search may be over while some of its endings haven't been judged.
  if (signal?.aborted) return { kind: 'aborted' }
  return searched.kind === 'searched' ? { kind: 'holds', figures: searched.figures } : searched
}

async function refusal(
  { grader, sandbox }: ExploreJob,
  program: Bundle,
  plan: Plan,
): Promise<Judgement | undefined> {
  const traces: Trace[] = []
  await sandbox.run(program, [plan], (trace) => traces.push(trace))
  const [trace] = traces
  if (trace === undefined) return undefined
  const judgement = judge(grader, { trace, facts: gatherFacts(trace) })
  return trace.end.kind !== 'finished' || judgement.findings.some(isRequiredFailure) ? judgement : undefined
}
