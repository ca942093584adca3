import { step } from '../../../grading/checks/steps.ts'
import type { Exploration, ExplorationProgress } from '../../../grading/grade/explore-sizes.ts'
import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { failedChecks } from '../../text/report/check-text.ts'
import { describeVerdict } from '../../text/report/report-text.ts'
import type { RunViewerState } from './exhibit.ts'

/** A grading, and the run of it that is looked at. */
export type RunState = {
  /** Number of the task that was graded. */
  task: string
  startedAt: number
  now: number
  checks: CheckState[]
  /** How many runs are planned; 0 until that is known. */
  runs: number
  /** Those that are over, in the order they were planned. */
  past: PastRun[]
  /** The run that shows the first failure, as small as it has been made, and what it was made from. */
  smallest: { trace: Trace; check: CheckResult | undefined } | undefined
  outcome: RunScreenOutcome
  exhibit: RunViewerState | undefined
  /** The failure that was looked at when the program was graded again. */
  before: RunViewerState | undefined
  /** Whether the learner has taken the exhibit in hand: then no other takes its place by itself. */
  isHeld: boolean
  pane: Pane
  scroll: number
  /** The model solution beside the learner's program, while they are looked at: in place of the result. */
  solution: SolutionSources | undefined
  /** The search of schedules that followed the grading, shown above the result. */
  search?: SearchPaneState | undefined
}

export type SearchPaneState =
  | { kind: 'searching'; soFar?: ExplorationProgress }
  | { kind: 'searched'; explored: Exploration }

export type SolutionSources = { own: string; model: string }

export type CheckState = { id: string; name: string; required: boolean; failed: boolean }

/** Of very long runs in which nothing is wrong the trace is not kept. */
export type PastRun = {
  scenario: string
  seed: number
  failed: CheckResult[]
  /** Whether the program, and not the clock, ended it. */
  ended: boolean
  trace: Trace | undefined
}

export type RunScreenOutcome =
  | { kind: 'running' }
  | { kind: 'graded'; report: Report }
  /** The learner stopped it. */
  | { kind: 'stopped' }
  /** There is no verdict: of the workbench's own doing (`ours`), or because it could not even begin. */
  | { kind: 'broke'; problem: string; ours: boolean }

/**
 * The run with its explanation and all else that has room; the run with the hints, or with the messages of the moment,
 * whole; or, alone, a node, the messages, or the whole result.
 */
export type Pane = 'run' | 'hint' | 'whole' | 'node' | 'messages' | 'result'

/** A failed check and the run that shows it. */
export type RunScreenFailure = { check: CheckResult; trace: Trace }

/**
 * What there is to look at, the first failure first: each failed check once, as the report tells it or as far as it is
 * known; what ended the program; then every other run that fails.
 */
export function failuresOf(run: RunState): RunScreenFailure[] {
  const { outcome, past, smallest } = run
  const found = past.flatMap((one) => {
    const check = firstFailed(one)
    return check === undefined || one.trace === undefined ? [] : [{ check, trace: one.trace }]
  })
  const known = past.flatMap(({ failed }) => failed).filter(({ required }) => required)
  const firsts = known.filter(({ id }, index) => known.findIndex((check) => check.id === id) === index)
  const failed = outcome.kind === 'graded' ? failedChecks(outcome.report) : firsts
  const told = failed.flatMap((check) => {
    const own = past.find(({ trace }) => isShownBy(check, trace))?.trace
    const small = isShownBy(check, smallest?.trace) ? smallest?.trace : undefined
    const isSmallest = check.shrunkFrom !== undefined || check.id === smallest?.check?.id
    const trace = isSmallest ? (small ?? own) : (own ?? small)
    if (trace === undefined) return []
    // Until the report is there, what was said of the whole run isn't true of the smaller one.
    const isEarly = outcome.kind === 'running' && trace === small
    return [{ check: (isEarly && smallest?.check) || check, trace }]
  })
  const all = [...told, ...endOf(run)]
  return [...all, ...found.filter(({ trace }) => !all.some(({ check }) => isShownBy(check, trace)))]
}

/** What there is to go through: the failures, or after a pass the stars that weren't won. */
export function findingsOf(run: RunState): RunScreenFailure[] {
  const { outcome, past } = run
  if (outcome.kind !== 'graded' || outcome.report.verdict !== 'passed') return failuresOf(run)
  return outcome.report.checks.flatMap((check) => {
    const trace = past.find(({ trace }) => isShownBy(check, trace))?.trace
    return check.status === 'failed' && trace !== undefined ? [{ check, trace }] : []
  })
}

/** The checks that the program failed, gold ones too: first the one that is looked at. */
export function failedChecksOf(run: RunState | undefined): CheckResult[] {
  const shown = run?.exhibit?.why?.check
  const checks = run?.outcome.kind === 'graded' ? run.outcome.report.checks : []
  return [...(shown === undefined ? [] : [shown]), ...checks.filter(({ status }) => status === 'failed')]
}

/** What a run shows to be wrong, if anything; `gold` ones are not. */
export function firstFailed({ failed }: PastRun): CheckResult | undefined {
  return failed.find(({ required }) => required)
}

export function isWrong(run: PastRun): boolean {
  return run.ended || firstFailed(run) !== undefined
}

/** A program that ended itself has failed no check by that; what ended it is told in the same way. */
function endOf({ outcome, past, smallest }: RunState): RunScreenFailure[] {
  if (outcome.kind !== 'graded') return []
  const trace = past.find(({ ended }) => ended)?.trace ?? smallest?.trace
  if (trace === undefined) return []
  const check = endingCheck(outcome.report, trace)
  return check === undefined ? [] : [{ check, trace }]
}

/** What ended a program, told as a check that it failed; undefined where nothing did. */
export function endingCheck(report: Report, { plan, end }: Trace): CheckResult | undefined {
  if (report.problem === '') return undefined
  const { scenario, seed } = plan
  const { line, sourceLine, problem } = report
  const node = ('node' in end && end.node) || undefined
  const text = line && sourceLine ? `Line ${line}: ${sourceLine}` : node && `${node} ended the run.`
  const steps = text ? [step.cause(step.note(end.at, text, { node }))] : []
  return {
    id: 'end',
    name: describeVerdict(report),
    required: true,
    status: 'failed',
    message: problem,
    chain: [],
    steps,
    at: end.at,
    scenario,
    seed,
  }
}

function isShownBy({ scenario, seed }: CheckResult, trace: Trace | undefined): boolean {
  return trace?.plan.scenario === scenario && trace?.plan.seed === seed
}
