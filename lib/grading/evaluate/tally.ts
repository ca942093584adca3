import type { Report, RunOutcome } from '../../report/report.ts'
import { describeEndlessRetries } from '../../rules/checks/network/endless-retries.ts'
import { describeReplyLoop } from '../../rules/checks/network/reply-loops.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Check, Grader } from '../../rules/grader/grader.ts'
import { isHeavyRun, type PlannedRun } from '../../rules/grader/planned-runs.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import {
  type CheckTally,
  type FailedCheck,
  findMissedGoal,
  isTrafficRule,
  type RunEvaluation,
  tryOr,
} from './evaluate.ts'
import type { ConfirmedRun } from './run-and-confirm.ts'
import { computeMetrics } from './run-metrics.ts'
import { classifyRun } from './run-outcome.ts'

/** What the runs so far have shown. */
export type Tally = Readonly<{
  grader: Grader
  checks: ReadonlyMap<Check, CheckTally>
  /** The worst outcome of any run. */
  standing: Exclude<RunOutcome, 'fatal'>
  /** The scenarios that have run. */
  scenarios: readonly string[]
  /** The total number of events. */
  events: number
  /** The runs that can refute a diagnosis. */
  witnesses: { failed: Run[]; passed: Run[] }
  /** The runs that the task's debrief reads. */
  debriefRuns: Run[]
  /** The first run that crashed, hung or, in real time, caused a storm. */
  fatalRun?: Run | undefined
  /** The first run that hit a limit, but wasn't fatal. */
  stoppedRun?: Run | undefined
  replyLoop?: string | undefined
  /** The first run that missed a coverage goal. It's reported only if nothing else failed. */
  missedGoal?: FailedCheck | undefined
  endlessRetries?: string | undefined
  /** The first run of the featured scenario. */
  featured?: { trace: Trace; metrics: Report['metrics'] } | undefined
  /** Displayed if the featured scenario didn't run. */
  lastTrace?: Trace
  /** The generated plans that weren't counted, because our solution fails them too. */
  unfairPlans: readonly Plan[]
  /** The runs that hit a limit, including `stoppedRun`, or were too heavy to wait for. */
  unfinished: readonly { plan: Plan; end: RunEnd | 'abandoned' }[]
}>

/** Larger runs are discarded to save memory, unless they're needed to show a failure. */
const maxKeptEvents = 20_000
const hugeRunEvents = 40_000

export function createTally(grader: Grader, runs: PlannedRun[]): Tally {
  const checks = grader.checks.map((check): [Check, CheckTally] => [
    check,
    { evaluated: 0, skipReasons: [], planned: countRuns(check, runs), tooHeavy: [], failingRuns: [] },
  ])
  return {
    grader,
    checks: new Map(checks),
    standing: 'holds',
    scenarios: [],
    events: 0,
    witnesses: { failed: [], passed: [] },
    debriefRuns: [],
    unfinished: [],
    unfairPlans: [],
  }
}

export function addOutcome(tally: Tally, planned: PlannedRun, outcome: ConfirmedRun): Tally {
  switch (outcome.kind) {
    case 'judged':
      return addRun(tally, outcome.evaluation)
    case 'unfair':
      return { ...cancelRuns(tally, [planned]), unfairPlans: [...tally.unfairPlans, outcome.plan] }
    case 'abandoned':
      return addAbandonedRun(tally, planned.plan)
  }
}

export function addRun(tally: Tally, evaluation: RunEvaluation): Tally {
  const { grader, witnesses, debriefRuns } = tally
  const { run } = evaluation
  const { trace } = run
  const { scenario } = trace.plan
  const outcome = classifyRun(evaluation)
  const standing = updateStanding(tally.standing, outcome)
  const isFinished = trace.end.kind === 'finished'
  const isStopped = !isFinished && outcome !== 'fatal'
  const side = outcome === 'holds' ? 'passed' : 'failed'
  const isWitness = trace.events.length <= maxKeptEvents || (standing === 'incorrect' && outcome !== 'holds')
  const checks = addFindings(tally.checks, evaluation)
  const isFeatured = !isStopped && scenario === grader.featuredScenario && tally.featured === undefined
  return {
    ...tally,
    checks: isStopped ? markTooHeavy(checks, trace.plan) : checks,
    standing,
    scenarios: [...tally.scenarios, scenario],
    events: tally.events + trace.events.length,
    lastTrace: trace,
    ...(isWitness && { witnesses: { ...witnesses, [side]: [...witnesses[side], run] } }),
    ...(grader.debrief?.scenarios?.includes(scenario) && { debriefRuns: [...debriefRuns, run] }),
    replyLoop: tally.replyLoop ?? describeReplyLoop(run),
    ...(outcome === 'fatal' && { fatalRun: tally.fatalRun ?? run }),
    ...(isStopped && {
      stoppedRun: tally.stoppedRun ?? run,
      unfinished: [...tally.unfinished, { plan: trace.plan, end: trace.end }],
    }),
    ...(isFeatured && { featured: { trace, metrics: computeMetrics(run, grader) } }),
    ...(standing !== 'incorrect' &&
      isFinished && {
        missedGoal: tally.missedGoal ?? findMissedGoal(grader, run),
        endlessRetries: tally.endlessRetries ?? tryOr(undefined, () => describeEndlessRetries(run)),
      }),
  }
}

/** Counts a run that was too heavy to wait for, because the program could no longer pass. */
function addAbandonedRun(tally: Tally, plan: Plan): Tally {
  return {
    ...tally,
    checks: markTooHeavy(tally.checks, plan),
    unfinished: [...tally.unfinished, { plan, end: 'abandoned' }],
  }
}

function markTooHeavy(checks: Tally['checks'], { scenario }: Plan): Tally['checks'] {
  return new Map(
    [...checks].map(([check, counts]) => [
      check,
      check.scenarios.includes(scenario) ? { ...counts, tooHeavy: [...counts.tooHeavy, scenario] } : counts,
    ]),
  )
}

const standings = ['holds', 'inconclusive', 'over-budget', 'incorrect'] as const

function updateStanding(standing: Tally['standing'], outcome: RunOutcome): Tally['standing'] {
  if (outcome === 'fatal') return 'incorrect'
  return standings.indexOf(outcome) > standings.indexOf(standing) ? outcome : standing
}

function addFindings(checks: Tally['checks'], { run, findings }: RunEvaluation): Tally['checks'] {
  const updated = new Map(checks)
  const isFinished = run.trace.end.kind === 'finished'
  let isAfterBlocker = false
  for (const { check, finding } of findings) {
    const counts = getCheckTally({ checks }, check)
    const { evaluated, skipReasons, failingRuns } = counts
    updated.set(check, {
      ...counts,
      // Holding in a prefix of a run doesn't count as holding in the run.
      evaluated: evaluated + (isFinished ? 1 : 0),
      skipReasons:
        isFinished && finding.kind === 'skipped' ? [...skipReasons, finding.skipReason] : skipReasons,
      failingRuns: finding.kind === 'fails' ? [...failingRuns, { run, finding }] : failingRuns,
      ...(isAfterBlocker && finding.kind === 'skipped' && { wasBlocked: true }),
    })
    if (finding.kind === 'fails' && finding.skipsLaterChecks) isAfterBlocker = true
  }
  return updated
}

/** Stops expecting these runs, so that checks are judged on the others. A check with only heavy runs stays unfinished. */
function cancelRuns(tally: Tally, runs: PlannedRun[]): Tally {
  const checks = [...tally.checks].map(([check, counts]): [Check, CheckTally] => [
    check,
    {
      ...counts,
      planned: counts.planned - countRuns(check, runs) || countRuns(check, runs.filter(isHeavyRun)),
    },
  ])
  return { ...tally, checks: new Map(checks) }
}

/** Cost rules are slow on a huge run, and keeping it takes memory, so they see one only if it can change their result. */
export function selectChecks(tally: Tally, { trace }: Run): Grader {
  const { grader, checks } = tally
  if (trace.events.length <= hugeRunEvents) return grader
  const hasBrokenRule = (check: Check) => getCheckTally(tally, check).failingRuns.length > 0
  const isOverBudget = [...checks.keys()].some(
    (check) => !check.isStar && isTrafficRule(check) && hasBrokenRule(check),
  )
  const isSettled = (check: Check) =>
    (check.isStar && isOverBudget) || ((check.isStar || isTrafficRule(check)) && hasBrokenRule(check))
  return { ...grader, checks: grader.checks.filter((check) => !isSettled(check)) }
}

/** Whether the run is the first to fail some check, which may be a star. */
export function isNewFailure(tally: Tally, { findings }: RunEvaluation): boolean {
  return findings.some(
    ({ check, finding }) => finding.kind === 'fails' && getCheckTally(tally, check).failingRuns.length === 0,
  )
}

export function getCheckTally({ checks }: Pick<Tally, 'checks'>, check: Check): CheckTally {
  const counts = checks.get(check)
  if (counts === undefined) throw new Error(`Check ${check.id} belongs to another grader`)
  return counts
}

function countRuns({ scenarios }: Check, runs: PlannedRun[]): number {
  return runs.filter(({ scenario }) => scenarios.includes(scenario.name)).length
}
