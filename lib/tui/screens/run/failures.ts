import { isDeepStrictEqual } from 'node:util'
import { createCrashCheck } from '../../../report/crash-check.ts'
import {
  addLikelyCause,
  type CheckResult,
  type Diagnosis,
  failedChecks,
  findLeadingCheck,
  listFailuresAndMissedStars,
  listHintedCauses,
} from '../../../report/report.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { type CompletedRun, getReport, type RunState } from './state.ts'

type Failure = { check: CheckResult; trace: Trace }
type RunIdentity = Pick<CheckResult, 'scenario' | 'seed'>

/** The crash if there was one, then one counterexample per failed check, then the other failing runs. */
export function listFailingRuns(run: RunState): Failure[] {
  const report = getReport(run)
  const soFar = failedChecks({ checks: run.completed.flatMap(({ failed }) => failed) })
  const checks = report
    ? failedChecks(report)
    : soFar.filter((check) => soFar.find(({ id }) => id === check.id) === check)
  const featured = [...listCrashes(run), ...checks.flatMap((check) => findCounterexample(run, check) ?? [])]
  const others = run.completed.flatMap(({ failed, trace }) => {
    const check = findRequired(failed)
    if (!check || !trace) return []
    const isFeatured = featured.some((other) => isSameRun(other.check, trace.plan))
    return isFeatured ? [] : [{ check, trace }]
  })
  return [...featured, ...others]
}

/** Includes missed stars. The check on display comes first, after the unusual data or blocked goroutine that explains it. */
export function listFailedChecks(run: RunState | undefined) {
  const shown = run?.viewer?.focus?.check
  const report = getReport(run)
  const failed = report ? listFailuresAndMissedStars(report) : []
  const isDiagnosed = run && (!shown || getDiagnosis(run))
  const mistakes = report && isDiagnosed ? report.mistakes : []
  const isReported = !shown || (report && findLeadingCheck(report) === shown)
  const explanation = isReported ? report?.explanation : run?.why?.explanation
  const causes = listHintedCauses({ mistakes, ...(explanation && { explanation }) })
  return addLikelyCause([...causes, ...(shown ? [shown] : []), ...failed], mistakes[0])
}

export function findRequired(checks: CheckResult[]): CheckResult | undefined {
  return checks.find(({ required }) => required)
}

export function hasFailed({ outcome, failed }: CompletedRun): boolean {
  return outcome === 'fatal' || findRequired(failed) !== undefined
}

/** A shrunk run counts as the same run as its original. */
export function isSameRun(a: RunIdentity, b: RunIdentity | undefined): boolean {
  return a.scenario === b?.scenario && a.seed === b?.seed
}

/** The report's diagnosis, if it was made on the failure on display. A rerun of the same plan is the same run. */
export function getDiagnosis(run: RunState): Diagnosis | undefined {
  const [diagnosis] = getReport(run)?.mistakes ?? []
  const check = run.viewer?.focus?.check
  if (diagnosis === undefined || check === undefined) return undefined
  // A fatal error's diagnosis also explains the checks that failed in its run.
  const isSameCheck = (diagnosis.check ?? check.id) === check.id
  return isSameCheck && isDeepStrictEqual(run.viewer?.network.trace.plan, run.smallest?.trace.plan)
    ? diagnosis
    : undefined
}

/** Pairs a check with the run that its steps describe. */
function findCounterexample(
  { completed, smallest, outcome }: RunState,
  check: CheckResult,
): Failure | undefined {
  // Until the report arrives, `check` describes the original run.
  if (outcome.kind === 'running' && smallest?.check?.id === check.id)
    return { check: smallest.check, trace: smallest.trace }
  const trace = [smallest, ...completed]
    .map((run) => run?.trace)
    .find((other) => isSameRun(check, other?.plan) && !check.shrunkFrom === !other?.plan.shrunkFrom)
  return trace && { check, trace }
}

function listCrashes(run: RunState): Failure[] {
  const report = getReport(run)
  const trace = run.smallest?.trace ?? run.completed.find(({ outcome }) => outcome === 'fatal')?.trace
  const check = report && trace && createCrashCheck(report, trace)
  return check && trace ? [{ check, trace }] : []
}
