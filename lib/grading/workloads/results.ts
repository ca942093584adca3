import { harnessClientId, isClient, valueKey } from '../../simulator/protocol/message.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace, type Operation, type SentMessage } from '../../simulator/trace/trace-index.ts'
import { checkCounterWorkload } from './counter-checker.ts'
import { classifyOperation, type OperationOutcome } from './outcome.ts'
import { finalReadsAt } from './plan.ts'
import { checkSetWorkload, setRequests } from './set-checker.ts'
import type { WorkloadName } from './settings.ts'
import type { Validity, WorkloadResult } from './workload-result.ts'

type Traffic = { sendCount: number; recvCount: number; msgCount: number; msgsPerOp: number }

export type TestResults = {
  valid: Validity
  workload: WorkloadResult
  availability?: { valid: boolean; okFraction: number }
  net: { all: Traffic; clients: Traffic; servers: Traffic }
  /** An operation is indeterminate if it timed out or got an indefinite error. */
  ops: { invoked: number; ok: number; failed: number; indeterminate: number }
}

/** `availability` is the fraction of requests that must succeed. */
export function computeTestResults(trace: Trace, availability?: number): TestResults {
  const index = indexTrace(trace)
  const operations = index.operations.filter(({ client }) => client !== harnessClientId)
  const workload = checkWorkload(trace.plan.scenario as WorkloadName, operations, finalReadsAt(trace.plan))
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
  const okFraction = count('ok') / Math.max(1, operations.length)
  const isAvailable = okFraction >= (availability ?? 0)
  // As in Jepsen, each request type must succeed at least once. Otherwise rejecting every write would be valid.
  const succeeded = new Set(
    operations
      .filter((operation) => classifyOperation(operation) === 'ok')
      .map(({ request }) => request.type),
  )
  const isConclusive = operations.every(({ request }) => succeeded.has(request.type))
  const isInvalid = trace.end.kind !== 'finished' || !isAvailable || workload.valid === false
  return {
    valid: isTruncated(trace) ? 'unknown' : isInvalid ? false : isConclusive ? workload.valid : 'unknown',
    workload,
    ...(availability !== undefined && { availability: { valid: isAvailable, okFraction } }),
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
  }
}

/** Whether the run hit one of the workbench's size limits. That doesn't prove the program incorrect. */
export function isTruncated({ end }: Trace): boolean {
  return end.kind === 'capped' && ['messages', 'repeats', 'events', 'bytes'].includes(end.cap)
}

function checkWorkload(
  workload: WorkloadName,
  operations: Operation[],
  finalReadTime: number,
): WorkloadResult {
  switch (workload) {
    case 'broadcast':
    case 'g-set':
      return checkSetWorkload(operations, setRequests[workload], finalReadTime)
    case 'g-counter':
    case 'pn-counter':
      return checkCounterWorkload(operations, finalReadTime)
    case 'echo':
      return checkEchoWorkload(operations)
    case 'unique-ids':
      return checkUniqueIdsWorkload(operations)
  }
}

function checkEchoWorkload(operations: Operation[]): WorkloadResult {
  const succeeded = operations.filter((operation) => classifyOperation(operation) === 'ok')
  const errors = succeeded.filter(({ request, reply }) => reply?.body.echo !== request.echo)
  return {
    valid: errors.length > 0 ? false : succeeded.length > 0 || 'unknown',
    errors: errors.map(({ request, reply }) => ({
      sent: request.echo ?? null,
      got: reply?.body.echo ?? null,
    })),
  }
}

function checkUniqueIdsWorkload(operations: Operation[]): WorkloadResult {
  const ids = operations.flatMap((operation) =>
    classifyOperation(operation) === 'ok' ? [operation.reply?.body.id ?? null] : [],
  )
  const counts = new Map<string, number>()
  for (const id of ids) counts.set(valueKey(id), (counts.get(valueKey(id)) ?? 0) + 1)
  const duplicated = Object.fromEntries([...counts].filter(([, count]) => count > 1))
  const duplicatedCount = Object.keys(duplicated).length
  return {
    valid: duplicatedCount > 0 || ids.includes(null) ? false : ids.length > 0 || 'unknown',
    attemptedCount: operations.length,
    acknowledgedCount: ids.length,
    duplicatedCount,
    duplicated,
  }
}
