import { UserError } from '../../../common/user-error.ts'
import { findMistake } from '../../../grading/evaluate/diagnose.ts'
import { evaluateRun, isRequiredFailure, type RunEvaluation } from '../../../grading/evaluate/evaluate.ts'
import { classifyRun } from '../../../grading/evaluate/run-outcome.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { CheckResult } from '../../../report/report.ts'
import { Run } from '../../../rules/checks/run.ts'
import type { Grader } from '../../../rules/grader/grader.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { TimedTrace, Trace } from '../../../simulator/trace/trace.ts'
import type { RealTimeOptions } from '../processes/real-time-run.ts'
import { isOverloaded } from '../workloads/overload.ts'

/** Runs the plans concurrently. */
export type RunPlansInRealTime = (
  plans: Plan[],
  options?: Pick<RealTimeOptions, 'pollsEveryMessage' | 'skipsIdlePolls'>,
) => Promise<TimedTrace[]>

/** Scheduling lag above this could cause a failure. It's half the tightest reply deadline of any task. */
const defaultSlackMs = 50
const looseSlackMs = 250
const maxRuns = 4
/** After this many inconclusive runs, assume that the machine is overloaded. */
const maxUndecided = 3
/** A single plan may exceed this limit. */
const maxConcurrentNodes = 12

/**
 * Yields a trace per plan, up to the first confirmed failure that isn't just a traffic rule. A correct program can fail
 * in real time by bad luck, so a failing plan is retried alone. A failure is confirmed once the same check has failed
 * twice: at least once without lag that could explain it, and at least once without skipped polls. Inconclusive plans
 * are skipped, and throw a UserError unless a later failure is confirmed.
 */
export async function* runAndConfirmFailures(
  grader: Grader,
  plans: Plan[],
  run: RunPlansInRealTime,
  onEvent?: (event: GradeEvent) => void,
): AsyncGenerator<Trace> {
  const undecided: UserError[] = []
  /** The traffic rules whose failure is confirmed, and needs no more retries. */
  const exceeded = new Set<string>()
  for (const batch of batchPlans(plans)) {
    const firstAttempts = await run(batch)
    for (const [index, plan] of batch.entries()) {
      const retry = async (runNumber: number, pollsEveryMessage: boolean) => {
        onEvent?.({ kind: 'repeating', scenario: plan.scenario, runNumber, maxRuns })
        return (await run([plan], { pollsEveryMessage }))[0] as TimedTrace
      }
      const outcome = await confirmOutcome(grader, firstAttempts[index] as TimedTrace, retry, exceeded)
      switch (outcome.kind) {
        case 'holds':
        case 'over-budget':
          yield outcome.trace
          break
        case 'fails':
          yield outcome.trace
          return
        case 'undecided':
          if (undecided.push(outcome.error) === maxUndecided) throw undecided[0]
      }
    }
  }
  if (undecided.length > 0 && exceeded.size === 0) throw undecided[0]
}

type Outcome =
  { kind: 'holds' | 'over-budget' | 'fails'; trace: Trace } | { kind: 'undecided'; error: UserError }

/** `failed` lists check IDs. */
type JudgedRealRun = TimedTrace & { evaluation: RunEvaluation; failed: string[] }

async function confirmOutcome(
  grader: Grader,
  first: TimedTrace,
  retry: (runNumber: number, pollsEveryMessage: boolean) => Promise<TimedTrace>,
  exceeded: Set<string>,
): Promise<Outcome> {
  const failedRuns: JudgedRealRun[] = []
  for (let timed = first; ; timed = await retry(failedRuns.length + 1, timed.skippedPolls === true)) {
    if (timed.startupTimedOut && isOverloaded(timed)) throw new UserError('too-busy', slowStartupError, 3)
    const { trace } = timed
    const evaluation = evaluateRun(grader, new Run(trace))
    const failed = evaluation.findings.filter(isRequiredFailure).map(({ check }) => check.id)
    const judged = { ...timed, evaluation, failed }
    // If acks waited for our polls, the retries aren't the program's fault.
    const mayBeOurStorm = trace.end.kind === 'capped' && failedRuns.at(-1)?.skippedPolls === true
    const outcome = mayBeOurStorm ? undefined : decideWithoutRetry(judged, exceeded)
    if (outcome) return outcome
    failedRuns.push(judged)
    const confirmed = findConfirmedFailure(failedRuns, grader)
    if (confirmed) {
      if (classifyRun(confirmed.evaluation) !== 'over-budget')
        return { kind: 'fails', trace: confirmed.trace }
      for (const id of confirmed.failed) exceeded.add(id)
      return { kind: 'over-budget', trace: confirmed.trace }
    }
    if (failedRuns.length === maxRuns)
      return { kind: 'undecided', error: explainUndecided(failedRuns, judged) }
  }
}

function decideWithoutRetry(
  { trace, evaluation, failed }: JudgedRealRun,
  exceeded: Set<string>,
): Outcome | undefined {
  // Lag can't cause a crash, a protocol violation or a message storm. It can fail a check before a limit.
  if (['fatal', 'inconclusive'].includes(classifyRun(evaluation))) return { kind: 'fails', trace }
  if (failed.length === 0) return { kind: 'holds', trace }
  return failed.every((id) => exceeded.has(id)) ? { kind: 'over-budget', trace } : undefined
}

/** Blames our own reads or a busy machine, whichever caused the longer delay. */
function explainUndecided(failedRuns: JudgedRealRun[], last: JudgedRealRun): UserError {
  const lateMs = Math.round(Math.max(...failedRuns.map((run) => run.lateMs.max)))
  const pollDelayMs = Math.round(Math.max(...failedRuns.map((run) => run.pollDelayMs ?? 0)))
  const finding = last.evaluation.findings.find(isRequiredFailure)?.finding
  const lastFailure = finding?.kind === 'fails' ? finding.message : ''
  const { scenario } = last.trace.plan
  return pollDelayMs > lateMs
    ? new UserError('unobservable', formatSlowReadsError(scenario, lastFailure, pollDelayMs), 3)
    : new UserError('too-busy', formatBusyError(scenario, lastFailure, lateMs), 3)
}

function findConfirmedFailure(failedRuns: JudgedRealRun[], grader: Grader): JudgedRealRun | undefined {
  const failedWhenFullyPolled = failedRuns.flatMap(({ skippedPolls, failed }) => (skippedPolls ? [] : failed))
  return failedRuns.findLast(({ trace, lateMs, pollDelayMs = 0, evaluation, failed }) => {
    const failureCount = Math.max(
      ...failed.map((id) => failedRuns.filter((other) => other.failed.includes(id)).length),
    )
    if (failureCount < 2 || !failed.every((id) => failedWhenFullyPolled.includes(id))) return false
    const slacks = evaluation.findings
      .filter(isRequiredFailure)
      .map(({ check }) => (check.modes.includes('loose-timing') ? looseSlackMs : defaultSlackMs))
    const { operations, serverMessages } = evaluation.run.index
    // Without gossip, polls only slow down the clients, which is harmless if they finish.
    const isDelayHarmless =
      serverMessages.length === 0 &&
      operations.length >= trace.plan.operations.length &&
      operations.every(({ reply }) => reply !== undefined)
    const delayMs = isDelayHarmless ? 0 : pollDelayMs
    if (Math.max(lateMs.max, delayMs) <= Math.min(...slacks)) return true
    // Unlike a busy machine's lag, this delay is the same in every run, so repetition proves nothing.
    if (delayMs > looseSlackMs) return false
    const repliedOnTime = operations.every(
      ({ invokedAt, reply }) => reply !== undefined && reply.at - invokedAt <= 2 * defaultSlackMs,
    )
    // If every reply was on time, lag explains neither a single-node failure nor a known mistake that fails every run.
    const isKnownMistake = () => failureCount === maxRuns && showsKnownMistake(grader, evaluation)
    return repliedOnTime && (trace.plan.nodes.length === 1 || isKnownMistake())
  })
}

function showsKnownMistake({ mistakes }: Grader, { run, findings }: RunEvaluation): boolean {
  const finding = findings.find(isRequiredFailure)?.finding
  return (
    finding?.kind === 'fails' &&
    findMistake(mistakes, [{ run, finding }], { failed: [run], passed: [] }) !== undefined
  )
}

function batchPlans(plans: Plan[]): Plan[][] {
  const batches: Plan[][] = []
  let nodes = Number.POSITIVE_INFINITY
  for (const plan of plans) {
    nodes += plan.nodes.length
    if (nodes > maxConcurrentNodes) {
      batches.push([])
      nodes = plan.nodes.length
    }
    batches.at(-1)?.push(plan)
  }
  return batches
}

/** A missed star isn't worth repeating a run for, so it's left undecided if our reads could explain it. */
export function skipUnconfirmedStar(
  check: CheckResult,
  { skippedPolls, pollDelayMs = 0 }: Pick<TimedTrace, 'skippedPolls' | 'pollDelayMs'> = {},
): CheckResult {
  const { id, name, required, status } = check
  const isDistorted = skippedPolls || pollDelayMs > defaultSlackMs
  if (required || status !== 'failed' || !isDistorted) return check
  const message = "The grader couldn't read your nodes quickly enough to judge this."
  return { id, name, required, status: 'skipped', message }
}

const slowStartupError = `No verdict: a node didn't reply to "init" in time, but this machine was busy. Grade again when it's idle.`

const formatSlowReadsError = (scenario: string, lastFailure: string, delayMs: number) =>
  `No verdict: scenario ${scenario} failed ${maxRuns} times, ` +
  `but the grader's own reads delayed your nodes by up to ${delayMs} ms. ` +
  `Make reads faster, or grade again on an idle machine. Last failure: ${lastFailure}`

const formatBusyError = (scenario: string, lastFailure: string, lateMs: number) =>
  `No verdict: scenario ${scenario} failed ${maxRuns} times, ` +
  `but this machine was busy and ran up to ${lateMs} ms late. ` +
  "Grade again when it's idle. " +
  'If nothing else was running, your nodes need more CPU time than it has: ' +
  'send fewer messages, or use an optimized build. ' +
  `Last failure: ${lastFailure}`
