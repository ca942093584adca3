import { isClient, valueKey } from '../../simulator/protocol/message.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace, type Operation } from '../../simulator/trace/trace-index.ts'
import { checkCounterWorkload } from './counter-checker.ts'
import { classifyOperation, type OperationOutcome } from './outcome.ts'
import { finalReadsAt } from './plan.ts'
import { checkSetWorkload, setRequests } from './set-checker.ts'
import type { WorkloadName } from './settings.ts'
import type { Validity, WorkloadResult } from './workload-result.ts'

type Traffic = { sendCount: number; recvCount: number; msgCount: number; msgsPerOp: number }

/** What a test found. Times are milliseconds. */
export type TestResults = {
  valid: Validity
  workload: WorkloadResult
  availability?: { valid: boolean; okFraction: number }
  net: { all: Traffic; clients: Traffic; servers: Traffic }
  /** An operation whose fate nobody knows is indeterminate: its client gave up, or heard an error that says so. */
  ops: { invoked: number; ok: number; failed: number; indeterminate: number }
}

/** `availability` is the share of requests that must succeed, if one must. */
export function computeTestResults(trace: Trace, availability?: number): TestResults {
  const facts = indexTrace(trace)
  const operations = facts.operations.filter(({ client }) => client !== 'c0')
  const workload = judged(trace.plan.scenario as WorkloadName, operations, finalReadsAt(trace.plan))
  const count = (test: (outcome: OperationOutcome) => boolean) =>
    operations.filter((one) => test(classifyOperation(one))).length
  const traffic = (isMeant: (isServers: boolean) => boolean): Traffic => {
    const sent = facts.sent.filter(({ event }) => isMeant(!isClient(event.src) && !isClient(event.dest)))
    const [sendCount, recvCount] = [
      sent.length,
      sent.reduce((sum, { deliveries }) => sum + deliveries.length, 0),
    ]
    return {
      sendCount,
      recvCount,
      msgCount: sendCount,
      msgsPerOp: sendCount / Math.max(1, operations.length),
    }
  }
  const okFraction = count((outcome) => outcome === 'ok') / Math.max(1, operations.length)
  const isAvailable = okFraction >= (availability ?? 0)
  // Nothing can be lost where nothing was acknowledged: as in Jepsen, each kind of request must succeed at least once.
  const succeeded = new Set(
    operations.filter((one) => classifyOperation(one) === 'ok').map(({ request }) => request.type),
  )
  const isJudged = operations.every(({ request }) => succeeded.has(request.type))
  const isWrong = trace.end.kind !== 'finished' || !isAvailable || workload.valid === false
  return {
    valid: isTruncated(trace) ? 'unknown' : isWrong ? false : isJudged ? workload.valid : 'unknown',
    workload,
    ...(availability !== undefined && { availability: { valid: isAvailable, okFraction } }),
    net: { all: traffic(() => true), clients: traffic((is) => !is), servers: traffic((is) => is) },
    ops: {
      invoked: operations.length,
      ok: count((outcome) => outcome === 'ok'),
      failed: count((outcome) => outcome === 'failed'),
      indeterminate: count((outcome) => outcome === 'indeterminate'),
    },
  }
}

/** Whether the run was too large for the workbench, which doesn't make its program wrong. */
export function isTruncated({ end }: Trace): boolean {
  return end.kind === 'capped' && ['messages', 'repeats', 'events', 'bytes'].includes(end.cap)
}

function judged(workload: WorkloadName, operations: Operation[], lastAt: number): WorkloadResult {
  switch (workload) {
    case 'broadcast':
    case 'g-set':
      return checkSetWorkload(operations, setRequests[workload], lastAt)
    case 'g-counter':
    case 'pn-counter':
      return checkCounterWorkload(operations, lastAt)
    case 'echo':
      return echoResult(operations)
    case 'unique-ids':
      return idsResult(operations)
  }
}

function echoResult(operations: Operation[]): WorkloadResult {
  const answered = operations.filter((one) => classifyOperation(one) === 'ok')
  const errors = answered.filter(({ request, reply }) => reply?.body.echo !== request.echo)
  return {
    valid: errors.length > 0 ? false : answered.length > 0 || 'unknown',
    errors: errors.map(({ request, reply }) => ({
      sent: request.echo ?? null,
      got: reply?.body.echo ?? null,
    })),
  }
}

function idsResult(operations: Operation[]): WorkloadResult {
  const ids = operations.flatMap((one) =>
    classifyOperation(one) === 'ok' ? [one.reply?.body.id ?? null] : [],
  )
  const counts = new Map<string, number>()
  for (const id of ids) counts.set(valueKey(id), (counts.get(valueKey(id)) ?? 0) + 1)
  const duplicated = Object.fromEntries([...counts].filter(([, count]) => count > 1))
  const duplicatedCount = Object.keys(duplicated).length
  return {
    valid: duplicatedCount > 0 || ids.includes(null) ? false : ids.length > 0 || 'unknown',
    ...{ attemptedCount: operations.length, acknowledgedCount: ids.length, duplicatedCount, duplicated },
  }
}
