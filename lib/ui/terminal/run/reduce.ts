import type { GradeEvent } from '../../../grading/grade/grade-event.ts'
import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import {
  advance,
  exhibitAgain,
  exhibitOf,
  type RunViewerAction,
  type RunViewerState,
  reduceExhibit,
} from './exhibit.ts'
import {
  failuresOf,
  findingsOf,
  firstFailed,
  type Pane,
  type PastRun,
  type RunScreenFailure,
  type RunScreenOutcome,
  type RunState,
  type SearchPaneState,
  type SolutionSources,
} from './state.ts'

/**
 * What happens to a grading and the run that is looked at. `still`: nothing is to move by itself, so that a run is shown
 * as it ended.
 */
export type RunAction =
  | { kind: 'event'; event: GradeEvent; still: boolean }
  | { kind: 'ended'; outcome: Exclude<RunScreenOutcome, { kind: 'running' }> }
  | { kind: 'tick'; now: number }
  | { kind: 'pane'; pane: Pane }
  | { kind: 'schedules'; search: SearchPaneState | undefined }
  | { kind: 'show-solution'; solution: SolutionSources }
  | { kind: 'messages' | 'whole' }
  | { kind: 'failure' | 'past-run'; by: 1 | -1 }
  | RunViewerAction

/** `shown`: the run that was looked at when it began. */
export function startRun(task: string, now: number, shown?: RunViewerState): RunState {
  return {
    task,
    ...{ startedAt: now, now, checks: [], runs: 0, past: [], smallest: undefined },
    ...{ outcome: { kind: 'running' }, exhibit: undefined, isHeld: false, pane: 'run', scroll: 0 },
    ...{ solution: undefined, before: shown?.why && shown },
  }
}

export function reduceRun(run: RunState, action: RunAction): RunState {
  switch (action.kind) {
    case 'event':
      return hear(run, action.event, action.still)
    case 'ended':
      return run.outcome.kind === 'running' ? { ...run, outcome: action.outcome } : run
    case 'tick':
      return {
        ...run,
        now: action.now,
        exhibit: run.exhibit && advance(run.exhibit, passed(run, action.now)),
      }
    case 'pane':
      return { ...run, pane: action.pane, scroll: 0, solution: undefined }
    case 'schedules':
      return { ...run, search: action.search }
    case 'show-solution':
      return { ...run, pane: 'result', scroll: 0, solution: action.solution }
    case 'messages':
      return { ...run, pane: run.pane === 'messages' ? 'run' : 'messages', solution: undefined }
    case 'whole':
      return { ...run, pane: run.pane === 'whole' ? 'run' : 'whole', scroll: 0, solution: undefined }
    case 'failure':
      return showFailure(run, action.by)
    case 'past-run':
      return showPast(run, action.by)
    default: {
      const pane = run.pane === 'result' ? 'run' : run.pane
      return {
        ...run,
        pane,
        // Another moment has other messages.
        scroll: pane === 'whole' ? 0 : run.scroll,
        solution: undefined,
        isHeld: true,
        exhibit: run.exhibit && reduceExhibit(run.exhibit, action),
      }
    }
  }
}

/** Whether time has to pass on the screen by itself. */
export function isMoving(run: RunState | undefined): boolean {
  return run?.outcome.kind === 'running' || run?.exhibit?.playing === true
}

/** Whether all runs are over and the one that fails is being made smaller. */
export function isShrinking(run: RunState | undefined): boolean {
  return run?.outcome.kind === 'running' && run.smallest !== undefined
}

function hear(run: RunState, event: GradeEvent, still: boolean): RunState {
  switch (event.kind) {
    case 'planned':
      return { ...run, runs: event.runs, checks: event.checks.map((check) => ({ ...check, failed: false })) }
    case 'again': {
      const { trace, failed } = event
      const { before } = run
      // Whoever looked at a star that he missed wants to see whether he has it now.
      const isAsked = ({ id }: CheckResult) => id === before?.why?.check.id
      const check = failed.find(({ required }) => required) ?? failed.find(isAsked)
      return {
        ...run,
        exhibit: before === undefined ? exhibitOf(trace, check, still) : exhibitAgain(trace, check, before),
      }
    }
    case 'run': {
      const { runs, trace, failed } = event
      const checks = run.checks.map((check) => ({
        ...check,
        failed: check.failed || failed.some(({ id }) => id === check.id),
      }))
      const past = [...run.past, pastRun(run.past, trace, failed)]
      return showLatest({ ...run, runs, past, checks }, trace, failed, still)
    }
    case 'shrinking':
      return { ...run, smallest: { trace: event.trace, check: event.failed } }
    case 'done':
      return showResult(run, event.report, event.featuredRun, still)
  }
}

function pastRun(past: PastRun[], trace: Trace, failed: CheckResult[]): PastRun {
  const { scenario, seed } = trace.plan
  const ended = trace.end.kind !== 'finished'
  const kept = past.reduce((sum, { trace }) => sum + (trace?.events.length ?? 0), trace.events.length)
  const isKept = kept <= mostEvents || ended || failed.length > 0
  return { scenario, seed, failed, ended, trace: isKept ? trace : undefined }
}

/** The first failure at once, and until there is one, every second, the run that is just over. */
function showLatest(run: RunState, trace: Trace, failed: CheckResult[], still: boolean): RunState {
  if (run.isHeld || run.exhibit?.why !== undefined || run.exhibit?.before !== undefined) return run
  const check = failed.find(({ required }) => required)
  const isDue = run.exhibit === undefined || !run.exhibit.playing
  const isShort = trace.events.length <= mostLive
  if (check === undefined && !(isDue && isShort)) return run
  return { ...run, exhibit: exhibitOf(trace, check, still) }
}

function showResult(run: RunState, report: Report, trace: Trace | undefined, still: boolean): RunState {
  const graded: RunState = { ...run, outcome: { kind: 'graded', report } }
  const smallest = trace && { trace, check: run.smallest?.check }
  const [first] = failuresOf({ ...graded, smallest })
  const shown = first?.trace ?? trace
  const isKept = run.exhibit?.before !== undefined || (run.isHeld && run.exhibit?.why !== undefined)
  if (shown === undefined || isKept) return { ...graded, smallest }
  return { ...graded, smallest, isHeld: false, exhibit: exhibitOf(shown, first?.check, still) }
}

function showFailure(run: RunState, by: 1 | -1): RunState {
  const failures = findingsOf(run)
  const { why, network } = run.exhibit ?? {}
  const isShown = ({ check, trace }: RunScreenFailure) =>
    check.id === why?.check.id && trace === network?.trace
  const shown = failures.findIndex(isShown)
  const next = shown === -1 ? 0 : (shown + by + failures.length) % failures.length
  const failure = failures[next]
  if (failure === undefined) return run
  return {
    ...run,
    pane: 'run',
    solution: undefined,
    isHeld: true,
    exhibit: exhibitOf(failure.trace, failure.check, true),
  }
}

/** From run to run, also to those in which nothing is wrong. */
function showPast(run: RunState, by: 1 | -1): RunState {
  const kept = run.past.filter(({ trace }) => trace !== undefined)
  const next = kept[(indexOfShown(run, kept) + by + kept.length) % kept.length]
  if (next?.trace === undefined) return run
  return {
    ...run,
    pane: 'run',
    solution: undefined,
    isHeld: true,
    exhibit: exhibitOf(next.trace, firstFailed(next), true),
  }
}

/** The place of the run that is looked at among these; of one that was made smaller, of the one it was before. */
export function indexOfShown({ exhibit }: RunState, runs: PastRun[]): number {
  const plan = exhibit?.network.trace.plan
  return runs.findIndex(({ scenario, seed }) => scenario === plan?.scenario && seed === plan.seed)
}

/** Time in which nothing moved, and a machine that stood still, do not count. */
function passed(run: RunState, now: number): number {
  return Math.min(now - run.now, longestTick)
}

const longestTick = 100
/** Of a longer run nothing is drawn while others go on: reading it would hold up the screen. */
const mostLive = 20_000
/** Events of which traces are kept: some hundred megabytes. */
const mostEvents = 600_000
