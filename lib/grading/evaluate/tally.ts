import { computeMetrics, type Metrics } from '../../simulator/trace/metrics.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { describeEndlessRetries } from '../checks/network/endless-retries.ts'
import type { Run } from '../checks/run.ts'
import type { Check, Grader } from '../grader/grader.ts'
import type { PlannedRun } from '../grader/planned-runs.ts'
import {
  type CheckTally,
  type FailedCheck,
  findMissedGoal,
  hasFailed,
  isOnlyOverBudget,
  isTrafficRule,
  type RunEvaluation,
  tryOr,
} from './evaluate.ts'

/** What the runs so far have shown. */
export type Tally = Readonly<{
  grader: Grader
  checks: ReadonlyMap<Check, CheckTally>
  /** The worst outcome of any run. `over-budget` means that only traffic rules have failed. */
  standing: 'holds' | 'over-budget' | 'incorrect'
  /** The scenarios that have run. */
  scenarios: readonly string[]
  /** The total number of events. */
  events: number
  /** The runs that can refute a diagnosis. */
  witnesses: { failed: Run[]; passed: Run[] }
  /** The runs that the task's debrief reads. */
  debriefRuns: Run[]
  /** The first run that crashed, hung or hit a cap. */
  fatalRun?: Run | undefined
  /** The first run that missed a coverage goal. It's reported only if nothing else failed. */
  missedGoal?: FailedCheck | undefined
  endlessRetries?: string | undefined
  /** The first run of the featured scenario. */
  featured?: { trace: Trace; metrics: Metrics } | undefined
  /** Displayed if the featured scenario didn't run. */
  lastTrace?: Trace
  /** The scenarios that had to run with fewer nodes. */
  reduced: readonly string[]
}>

/** Larger runs are discarded to save memory, unless they're needed to show a failure. */
const maxKeptEvents = 20_000
const hugeRunEvents = 40_000
/** How long to keep looking for a correctness failure in a program that is over budget. */
const maxOverBudgetEvents = 500_000

export function createTally(grader: Grader, runs: PlannedRun[]): Tally {
  const checks = grader.checks.map((check): [Check, CheckTally] => [
    check,
    { evaluated: 0, skipReasons: [], planned: countRuns(check, runs), failingRuns: [] },
  ])
  return {
    grader,
    checks: new Map(checks),
    standing: 'holds',
    scenarios: [],
    events: 0,
    witnesses: { failed: [], passed: [] },
    debriefRuns: [],
    reduced: [],
  }
}

export function addRun(tally: Tally, evaluation: RunEvaluation): Tally {
  const { grader, witnesses, debriefRuns } = tally
  const { run } = evaluation
  const { trace } = run
  const { scenario } = trace.plan
  const standing = updateStanding(tally.standing, evaluation)
  const outcome = hasFailed(evaluation) ? 'failed' : 'passed'
  const isWitness = trace.events.length <= maxKeptEvents || (standing === 'incorrect' && outcome === 'failed')
  const isFeatured = scenario === grader.featuredScenario && tally.featured === undefined
  return {
    ...tally,
    checks: addFindings(tally.checks, evaluation),
    standing,
    scenarios: [...tally.scenarios, scenario],
    events: tally.events + trace.events.length,
    lastTrace: trace,
    ...(isWitness && { witnesses: { ...witnesses, [outcome]: [...witnesses[outcome], run] } }),
    ...(grader.debrief?.scenarios?.includes(scenario) && { debriefRuns: [...debriefRuns, run] }),
    ...(trace.end.kind !== 'finished' && { fatalRun: tally.fatalRun ?? run }),
    ...(isFeatured && { featured: { trace, metrics: computeMetrics(run.index, grader.writeType) } }),
    ...(standing !== 'incorrect' && {
      missedGoal: tally.missedGoal ?? findMissedGoal(grader, run),
      endlessRetries: tally.endlessRetries ?? tryOr(undefined, () => describeEndlessRetries(run)),
    }),
  }
}

/** Notes that a smaller run will stand in for this one. The traffic rules that it already broke still count. */
export function addReplacedRun(tally: Tally, { run, findings }: RunEvaluation): Tally {
  let result: Tally = { ...tally, reduced: [...new Set([...tally.reduced, run.plan.scenario])] }
  for (const { check, finding } of findings) {
    if (finding.kind !== 'fails' || check.isStar || !isTrafficRule(check)) continue
    const old = getCheckTally(result, check)
    const checks = new Map(result.checks).set(check, {
      ...old,
      failingRuns: [...old.failingRuns, { run, finding }],
    })
    result = { ...result, checks, standing: result.standing === 'holds' ? 'over-budget' : result.standing }
  }
  return result
}

function updateStanding(standing: Tally['standing'], evaluation: RunEvaluation): Tally['standing'] {
  if (standing === 'incorrect' || !hasFailed(evaluation)) return standing
  return isOnlyOverBudget(evaluation) ? 'over-budget' : 'incorrect'
}

function addFindings(checks: Tally['checks'], { run, findings }: RunEvaluation): Tally['checks'] {
  const updated = new Map(checks)
  for (const { check, finding } of findings) {
    const { evaluated, planned, skipReasons, failingRuns } = getCheckTally({ checks }, check)
    updated.set(check, {
      evaluated: evaluated + 1,
      planned,
      skipReasons: finding.kind === 'skipped' ? [...skipReasons, finding.skipReason] : skipReasons,
      failingRuns: finding.kind === 'fails' ? [...failingRuns, { run, finding }] : failingRuns,
    })
  }
  return updated
}

/** Stops expecting these runs, so that checks are judged on the others. */
export function cancelRuns(tally: Tally, runs: PlannedRun[]): Tally {
  const checks = [...tally.checks].map(([check, counts]): [Check, CheckTally] => [
    check,
    { ...counts, planned: counts.planned - countRuns(check, runs) },
  ])
  return { ...tally, checks: new Map(checks) }
}

/** Whether further seeds are no longer worth running. Being over budget must not hide a correctness failure. */
export function isDecided({ standing, events }: Tally): boolean {
  return standing === 'incorrect' || (standing === 'over-budget' && events > maxOverBudgetEvents)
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

export function getCheckTally({ checks }: Pick<Tally, 'checks'>, check: Check): CheckTally {
  const counts = checks.get(check)
  if (counts === undefined) throw new Error(`Check ${check.id} belongs to another grader`)
  return counts
}

function countRuns({ scenarios }: Check, runs: PlannedRun[]): number {
  return runs.filter(({ scenario }) => scenarios.includes(scenario.name)).length
}
