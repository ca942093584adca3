import { isClient, valueKey } from '../../../simulator/protocol/message.ts'
import { spoofedSource } from '../../../simulator/protocol/parse-line.ts'
import { isGoLoop } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { indexTrace, type Operation, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { checkCounterWorkload, hasImpossibleRead } from './counter-checker.ts'
import { buildHistory, type ClientHistory } from './history.ts'
import { classifyOperation, isOk, type OperationOutcome } from './outcome.ts'
import { endedInInitTimeout, isOverloaded, type RunTiming } from './overload.ts'
import { finalReadsAt } from './plan.ts'
import { checkSetWorkload, setRequests } from './set-checker.ts'
import type { WorkloadName } from './settings.ts'
import { findWarnings, type TestWarning } from './warnings.ts'
import type { Validity, WorkloadResult } from './workload-result.ts'

type Traffic = { sendCount: number; recvCount: number; msgCount: number; msgsPerOp: number }

const stricterChecks = ['phantoms', 'duplicates', 'src'] as const
export type StricterCheck = (typeof stricterChecks)[number]

export type TestResults = {
  valid: Validity
  workload: WorkloadResult
  availability?: { valid: Validity; okFraction: number }
  net: { all: Traffic; clients: Traffic; servers: Traffic }
  /** An operation is indeterminate if it timed out or got an indefinite error. */
  ops: { invoked: number; ok: number; failed: number; indeterminate: number }
  warnings: TestWarning[]
  /** The failed checks that Maelstrom doesn't have. */
  stricterThanMaelstrom: StricterCheck[]
  /** Set if the verdict is 'unknown' because the machine was too busy. See `TimedTrace` for the measurements. */
  overload?: { stallMs: number; starvation: number }
}

/** `availability` is the fraction of requests that must succeed. Only real-time runs have a `timing`. */
export function computeTestResults(trace: Trace, availability?: number, timing?: RunTiming): TestResults {
  const index = indexTrace(trace)
  const history = buildHistory(trace.plan, index)
  const { operations } = history
  const workload = checkWorkload(trace.plan, operations)
  const count = (outcome: OperationOutcome) =>
    operations.filter((operation) => classifyOperation(operation) === outcome).length
  const measureTraffic = (sent: SentMessage[]): Traffic => {
    const sendCount = sent.length
    const recvCount = sent.reduce((sum, { deliveries }) => sum + deliveries.length, 0)
    return {
      sendCount,
      recvCount,
      msgCount: sendCount,
      msgsPerOp: sendCount / Math.max(1, operations.length),
    }
  }
  const okFraction = operations.length === 0 ? 1 : count('ok') / operations.length
  const isAvailable = okFraction >= (availability ?? 0)
  // As in Jepsen, each request type must succeed at least once. Otherwise rejecting every write would be valid.
  const succeeded = new Set(operations.filter(isOk).map(({ request }) => request.type))
  const isConclusive = operations.every(({ request }) => succeeded.has(request.type))
  const isAlwaysMalformed = history.malformed.some(({ operation }) => !succeeded.has(operation.request.type))
  const hasEndedEarly = trace.end.kind !== 'finished'
  const isInvalid =
    hasEndedEarly ||
    !isAvailable ||
    workload.valid === false ||
    isAlwaysMalformed ||
    history.failedSetup !== undefined
  const valid =
    isTruncated(trace) || isGoLoop(trace.end)
      ? 'unknown'
      : isInvalid
        ? false
        : isConclusive
          ? workload.valid
          : 'unknown'
  const isDueToOverload =
    valid !== true &&
    timing !== undefined &&
    isOverloaded(timing) &&
    (hasEndedEarly
      ? endedInInitTimeout(trace, timing)
      : !isAlwaysMalformed && !violatesSafety(trace.plan, workload, history))
  return {
    valid: isDueToOverload ? 'unknown' : valid,
    workload: isDueToOverload && workload.valid === false ? { ...workload, valid: 'unknown' } : workload,
    ...(availability !== undefined && {
      availability: { valid: isAvailable || (isDueToOverload && 'unknown'), okFraction },
    }),
    net: {
      all: measureTraffic(index.sent),
      clients: measureTraffic(index.sent.filter(({ event }) => isClient(event.src) || isClient(event.dest))),
      servers: measureTraffic(index.serverMessages),
    },
    ops: {
      invoked: operations.length,
      ok: count('ok'),
      failed: count('failed'),
      indeterminate: count('indeterminate'),
    },
    // A starved cluster may just be working through its backlog.
    warnings: findWarnings(trace, index, history).filter(
      ({ kind }) => !isDueToOverload || kind !== 'endless-traffic',
    ),
    stricterThanMaelstrom: stricterChecks.filter((check) =>
      check === 'src'
        ? trace.end.kind === 'threw' && trace.end.while === spoofedSource
        : hasEntries(workload[check]),
    ),
    ...(isDueToOverload && { overload: { stallMs: timing.lateMs.max, starvation: timing.starvation ?? 0 } }),
  }
}

const hasEntries = (list: unknown) => Array.isArray(list) && list.length > 0

/** Whether the history has a failure that no delay could cause. */
function violatesSafety(plan: Plan, workload: WorkloadResult, history: ClientHistory): boolean {
  if (history.failedSetup?.operation.reply !== undefined) return true
  switch (plan.scenario as WorkloadName) {
    case 'broadcast':
    case 'g-set':
      return hasEntries(workload.phantoms) || hasEntries(workload.duplicates)
    case 'g-counter':
    case 'pn-counter':
      return hasImpossibleRead(history.operations, workload)
    case 'echo':
      return history.malformed.length > 0 || history.operations.some(isWrongEcho)
    case 'unique-ids':
      return workload.valid === false
  }
}

/** Whether the run hit one of the workbench's size limits. That doesn't prove the program incorrect. */
export function isTruncated({ end }: Trace): boolean {
  return (
    end.kind === 'capped' &&
    ['messages', 'repeats', 'send-loop', 'trace-size', 'events', 'bytes'].includes(end.cap)
  )
}

function checkWorkload(plan: Plan, operations: Operation[]): WorkloadResult {
  const workload = plan.scenario as WorkloadName
  const finalReadTime = finalReadsAt(plan)
  switch (workload) {
    case 'broadcast':
    case 'g-set':
      return checkSetWorkload(operations, setRequests[workload], finalReadTime)
    case 'g-counter':
    case 'pn-counter':
      return checkCounterWorkload(operations, finalReadTime)
    case 'echo':
      return checkEchoWorkload(operations, plan)
    case 'unique-ids':
      return checkUniqueIdsWorkload(operations)
  }
}

const isWrongEcho = (operation: Operation) =>
  isOk(operation) && operation.reply?.body.echo !== operation.request.echo

/** Maelstrom requires every echo to succeed, but it never kills or pauses a node. */
function checkEchoWorkload(operations: Operation[], { faults }: Plan): WorkloadResult {
  const mustSucceed = faults.every(({ kind }) => kind === 'partition')
  const errors = operations.filter((operation) => isWrongEcho(operation) || (mustSucceed && !isOk(operation)))
  return {
    valid: errors.length > 0 ? false : operations.some(isOk) || 'unknown',
    errors: errors.map(({ request, reply }) => ({
      sent: request.echo ?? null,
      got: reply?.body.echo ?? null,
    })),
  }
}

function checkUniqueIdsWorkload(operations: Operation[]): WorkloadResult {
  const ids = operations.filter(isOk).map(({ reply }) => reply?.body.id ?? null)
  const counts = new Map<string, number>()
  for (const id of ids) counts.set(valueKey(id), (counts.get(valueKey(id)) ?? 0) + 1)
  const duplicated = Object.fromEntries([...counts].filter(([, count]) => count > 1))
  const duplicatedCount = Object.keys(duplicated).length
  return {
    valid: duplicatedCount > 0 ? false : ids.length > 0 || 'unknown',
    attemptedCount: operations.length,
    acknowledgedCount: ids.length,
    duplicatedCount,
    duplicated,
  }
}
