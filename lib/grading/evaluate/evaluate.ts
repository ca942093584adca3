import { citeCountedSend } from '../../analysis/explain/counted-send.ts'
import { describePicture } from '../../analysis/explain/tally.ts'
import { formatList } from '../../common/format.ts'
import { toFailureDetails } from '../../report/failure-details.ts'
import { describeLimit } from '../../report/limit-reached.ts'
import type { CheckResult } from '../../report/report.ts'
import { runIdForPlan } from '../../report/run-id.ts'
import { addContextSteps } from '../../rules/checks/context-steps.ts'
import { crashCheckId } from '../../rules/checks/crash-steps.ts'
import { addErrorSteps } from '../../rules/checks/error-steps.ts'
import { type Finding, fail, skip, type Violation } from '../../rules/checks/finding.ts'
import { explainStorm } from '../../rules/checks/network/storm-loop.ts'
import { afterMalformedReply } from '../../rules/checks/requests/replies.ts'
import type { Run } from '../../rules/checks/run.ts'
import { step } from '../../rules/checks/steps.ts'
import { explainSlowSpread } from '../../rules/checks/values/slow-spread.ts'
import type { Check, Grader } from '../../rules/grader/grader.ts'
import { explainNotApplicable } from '../../rules/grader/integer-grader.ts'
import type { RunSize } from '../../simulator/trace/plan.ts'
import { checkFinalReads } from './final-reads.ts'
import { hasSettledFor } from './settled.ts'

/** The findings of all checks that apply to one run. */
export type RunEvaluation = {
  run: Run
  findings: { check: Check; finding: Finding }[]
}

export function canEvaluate({ id, scenarios, modes, deadlineMs }: Check, run: Run): boolean {
  const { plan, end } = run.trace
  if (!scenarios.includes(plan.scenario)) return false
  // A storm swamps real processes, so their late replies and missing values say nothing more.
  if (run.trace.messageLoop?.length && !modes.includes('traffic')) return false
  if (!hasHitLimit(run)) return end.kind === 'finished' || id === crashCheckId
  return modes.includes('partial-runs') || (deadlineMs !== undefined && hasSettledFor(run, deadlineMs))
}

/** Whether a limit on time, memory or traffic stopped the run. Its trace is then a prefix of the full run's. */
export function hasHitLimit({ trace: { end } }: Pick<Run, 'trace'>): boolean {
  return end.kind === 'capped' || end.kind === 'stuck' || end.kind === 'out-of-memory'
}

/** Runs the applicable checks in order. A failure that would make later checks misleading skips them. */
export function evaluateRun(grader: Grader, run: Run): RunEvaluation {
  return { run, findings: [...evaluateChecks(grader, run)] }
}

/** Evaluates each check only when its finding is requested. */
export function* evaluateChecks(grader: Grader, run: Run): Generator<RunEvaluation['findings'][number]> {
  let blocker: Violation | undefined
  const applicable = grader.checks.filter((check) => canEvaluate(check, run))
  // Without the observer, the clients' last reads can only show whether the nodes converged.
  const checks = run.plan.unobserved ? applicable.filter(isConvergenceRule).slice(0, 1) : applicable
  for (const check of checks) {
    const finding: Finding =
      blocker && !isStormRule(check) ? judgeAfter(blocker, check, run) : judgeRun(check, run)
    if (finding.kind === 'fails' && finding.skipsLaterChecks) blocker = finding
    yield { check, finding }
  }
}

function judgeAfter(blocker: Violation, check: Check, run: Run): Finding {
  const finding = blocker.keepsEarlierViolations && judgeRun(check, run)
  const isEarlier = finding && finding.kind === 'fails' && finding.at < blocker.at
  return isEarlier ? finding : skip(blocker.skipsLaterChecks ?? '')
}

/** Finding no violation counts as holding only if the run had something for the check to judge. */
function judgeRun(check: Check, run: Run): Finding {
  const finding = evaluateCheck(check, run)
  if (finding.kind !== 'holds') return finding
  const absence = tryOr("the check couldn't interpret this run", () => check.judges?.(run))
  return absence === undefined ? finding : skip(absence)
}

/** Runs one check, and turns an exception into a failure. A trace that it didn't foresee must not abort grading. */
export function evaluateCheck(check: Check, run: Run): Finding {
  try {
    const finding =
      run.plan.unobserved && isConvergenceRule(check) ? checkFinalReads(run) : check.evaluate(run)
    if (finding.kind !== 'fails') return finding
    const violation = addErrorSteps(run, finding)
    return run.plan.shrunkFrom ? addContextSteps(run, violation) : violation
  } catch (error) {
    const message =
      `The check couldn't interpret this run (${error}). ` +
      'Make sure that your messages have the documented fields. ' +
      'If they do, please report this as a bug in the workbench.'
    return { ...failWholeRun(run, 'uninterpretable-run', message), skipsLaterChecks: afterMalformedReply }
  }
}

/** Guards other code that interprets a program's messages, such as a mistake detector. */
export function tryOr<Result>(fallback: Result, interpret: () => Result): Result {
  try {
    return interpret()
  } catch {
    return fallback
  }
}

/** Reports a missed coverage goal as a failure of the last required check that applies to the run. */
export function findMissedGoal(grader: Grader, run: Run): FailedCheck | undefined {
  const scenario = grader.scenarios.find(({ name }) => name === run.trace.plan.scenario)
  const goal = scenario?.coverageGoals?.find(({ isMet }) => !tryOr(false, () => isMet(run)))
  const check = grader.checks.findLast(
    (other) => !other.isStar && !explainNotApplicable(grader, other) && canEvaluate(other, run),
  )
  if (goal === undefined || check === undefined) return undefined
  const message =
    "This run can't count as a pass, " +
    `because it never reached the situation that it tests: ${goal.name}. ` +
    'Make sure that your nodes communicate as the task describes.'
  return { check, failingRun: { run, finding: failWholeRun(run, 'coverage-goal-missed', message) } }
}

/** A failure that has no event to blame. Its step points at the first node, as all of them run the same program. */
function failWholeRun({ trace: { plan, end } }: Run, reason: string, message: string): Violation {
  const steps = [step.missing(end.at, 'The run ended without a result.', { node: plan.nodes[0] as string })]
  return fail({ reason, message, steps })
}

/** One check's results across runs. `evaluated` and `planned` are run counts. */
export type CheckTally = {
  evaluated: number
  skipReasons: string[]
  planned: number
  /** The scenarios with a run that was stopped or abandoned. */
  tooHeavy: string[]
  /** Whether another check's failure kept this one from judging some run. */
  wasBlocked?: boolean
  failingRuns: FailingRun[]
}

/** `passesWith` is a smaller amount with which the program passes the same limit run. */
export type FailingRun = { run: Run; finding: Violation; passesWith?: number }

export type FailedCheck = { check: Check; failingRun: FailingRun }

/** A check passes only if it got to judge all of its runs, and held in at least one. */
export function summarizeCheck(
  check: Check,
  task: string,
  { evaluated, skipReasons, planned, tooHeavy, wasBlocked, failingRuns }: CheckTally,
): CheckResult {
  const [smallest] = sortBySize(failingRuns)
  if (smallest !== undefined) return buildFailedResult(check, task, smallest)
  const held = evaluated - skipReasons.length
  const skip = (message: string): CheckResult => ({
    ...buildResult(check, 'skipped', message),
    ...(held > 0 && { heldSoFar: true }),
  })
  if (tooHeavy.length > 0)
    return skip(`Grading didn't finish a heavy run of ${formatList([...new Set(tooHeavy)])}.`)
  if (evaluated < planned || evaluated === 0) {
    if (planned === 0) return skip('It applies to other scenarios.')
    return skip('Grading stopped before all runs finished.')
  }
  if (wasBlocked && held > 0) return skip('An earlier check failed in some of its runs.')
  // One run's reason, such as "no node forwarded anything", may be false of the runs that were blocked.
  if (wasBlocked && new Set(skipReasons).size > 1) return skip('An earlier check failed.')
  if (held === 0) return { ...skip(skipReasons[0] as string), nothingToJudge: true }
  return buildResult(check, 'passed', held === 1 ? 'Held in 1 run.' : `Held in ${held} runs.`)
}

/** Keeps the first part of each check, in order. */
export function uniqueById<Entry extends { id: string }>(parts: Entry[]): Entry[] {
  return parts.filter(({ id }, index) => parts.findIndex((other) => other.id === id) === index)
}

export function buildResult(
  { id, name, isStar }: Check,
  status: CheckResult['status'],
  message: string,
): CheckResult {
  return { id, name, required: isStar !== true, status, message }
}

export function buildFailedResult(
  check: Check,
  task: string,
  { run, finding, passesWith }: FailingRun,
): CheckResult {
  const { scenario, shape, seed, shrunkFrom } = run.trace.plan
  const { actual: measured, expected: limit } = finding
  const hasNumbers = typeof measured === 'number' && typeof limit === 'number'
  return {
    ...buildResult(check, 'failed', finding.message),
    ...(check.rule !== undefined && { rule: check.rule }),
    ...getDetails(check, run, finding),
    ...(run.plan.limit && {
      message: [finding.message, ...describeLimit(run.plan, passesWith)].join(' '),
      threshold: { quantity: run.plan.limit.quantity, failsWith: run.plan.limit.amount, passesWith },
    }),
    ...(isTrafficRule(check) && { traffic: hasNumbers ? { measured, limit } : {} }),
    scenario,
    ...(shape && { shape }),
    seed,
    size: getRunSize(run),
    ...(shrunkFrom && { shrunkFrom }),
    replay: runIdForPlan(task, run.trace.plan),
  }
}

/** A grading reports one violation several times, and describing a budget's takes several passes over its messages. */
const detailsCache = new WeakMap<Violation, ReturnType<typeof describeViolation>>()

function getDetails(check: Check, run: Run, finding: Violation) {
  return detailsCache.getOrInsertComputed(finding, () => describeViolation(check, run, finding))
}

/**
 * The details to report for a violation. A late value, or a storm that broke a traffic rule, is retold only here,
 * because the shrinker and the mistake detectors need the check's own steps.
 */
function describeViolation(check: Check, run: Run, finding: Violation) {
  const { deadlineMs, picture } = check
  const isAboutVolume = isTrafficRule(check) && finding.counted && finding.value === undefined
  const storm = isAboutVolume && explainStorm(run)
  if (storm) {
    const { steps, value } = run.plan.shrunkFrom ? addContextSteps(run, storm) : storm
    return toFailureDetails({ ...finding, steps, value })
  }
  const slow = deadlineMs === undefined ? undefined : explainSlowSpread(run, finding)
  const retold = slow ?? finding.shownAs
  const shown = retold && run.plan.shrunkFrom ? addContextSteps(run, retold) : (retold ?? finding)
  const shownPicture = slow ? 'spread' : (shown.picture ?? picture)
  return {
    ...toFailureDetails(citeCountedSend(run, shown, shownPicture)),
    ...describePicture(shownPicture, shown),
  }
}

export function isRequiredFailure({ check, finding }: RunEvaluation['findings'][number]): boolean {
  return check.isStar !== true && finding.kind === 'fails'
}

/** Whether the run ended abnormally or failed a required check. */
export function hasFailed({ run, findings }: RunEvaluation): boolean {
  return run.trace.end.kind !== 'finished' || findings.some(isRequiredFailure)
}

export const isTrafficRule = ({ modes }: Check) => modes.includes('traffic')

export const isConvergenceRule = ({ isStar, deadlineMs, expects }: Check) =>
  !isStar && (deadlineMs !== undefined || (typeof expects === 'object' && expects.convergesByEnd === true))

export const isStormRule = ({ modes }: Check) => modes.includes('storm')

/** Smallest first. Ties keep their order, because graders list their simplest scenarios first. */
export function sortBySize(failing: FailingRun[]): FailingRun[] {
  return failing.toSorted((a, b) => getComplexity(a.run) - getComplexity(b.run))
}

export function getRunSize({ trace, index }: Run): RunSize {
  const { nodes, operations, faults } = trace.plan
  return {
    nodes: nodes.length,
    requests: operations.filter(({ isSetup }) => !isSetup).length,
    faults: faults.length,
    messages: index.serverMessages.length,
  }
}

/** A sort key: node count first, then fault count. */
function getComplexity({ trace }: Run): number {
  const { nodes, faults } = trace.plan
  return nodes.length * 1e6 + faults.length
}

/**
 * One run's violations, earliest first, because the later ones are usually consequences. Traffic rules and then stars come
 * last, in their own order: the network has no capacity to exceed, so being over budget has no consequences.
 */
export function sortViolations(violations: FailedCheck[]): FailedCheck[] {
  const rank = ({ check }: FailedCheck) => (check.isStar ? 2 : Number(isTrafficRule(check)))
  const getTime = (violation: FailedCheck) => (rank(violation) === 0 ? violation.failingRun.finding.at : 0)
  return violations.toSorted((a, b) => rank(a) - rank(b) || getTime(a) - getTime(b))
}

/** Includes stars. See `sortViolations` for the order. */
export function listViolations({ run, findings }: RunEvaluation): FailedCheck[] {
  return sortViolations(
    findings.flatMap(({ check, finding }) =>
      finding.kind === 'fails' ? { check, failingRun: { run, finding } } : [],
    ),
  )
}

/** One result for each check that failed in the run, starting with the one to lead with. */
export function listFailedResults(evaluation: RunEvaluation, task: string): CheckResult[] {
  return uniqueById(
    listViolations(evaluation).map(({ check, failingRun }) => buildFailedResult(check, task, failingRun)),
  )
}
