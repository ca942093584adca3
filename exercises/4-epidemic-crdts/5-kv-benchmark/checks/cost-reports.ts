import {
  type Finding,
  failRequest,
  formatNumber,
  formatTime,
  formatValue,
  getStoreHistory,
  holds,
  memoizePerRun,
  pluralize,
  type Run,
  type Violation,
} from '#checks'
import {
  type Body,
  type EventOf,
  isForward,
  isToOtherNode,
  type Operation,
  type SentMessage,
  type TracePoint,
} from '#trace'
import { reportType } from '../bounds.ts'
import { getWrites } from './writes.ts'

const counterDescriptions = {
  total_writes: 'client writes it received',
  total_gossip_msgs: 'messages it sent to other nodes, excluding replies',
  keys_stored: 'keys it stores',
}

type Counter = keyof typeof counterDescriptions

/** A node's reply to `bench_report`, with the true counts from the trace. */
export type CostReport = {
  operation: Operation
  node: string
  received: TracePoint
  replied: TracePoint
  reported: Body
  /** The counts when the request arrived and when the reply was sent. Any count in between is valid. */
  min: Record<Counter, number>
  max: Record<Counter, number>
}

/** A per-node counter's value as of the given event. */
type RunningCount = (node: string, eventId: number) => number

/** Rounding allowances for `msgs_per_write`. The larger one applies. */
const relativeTolerance = 0.01
const absoluteTolerance = 0.01

export const getReports = memoizePerRun((run) => {
  const history = getStoreHistory(run)
  const countGossip = createSendCounter(run, isForward)
  return run.index.operations.flatMap((operation): CostReport[] => {
    const { request, sent, reply, node } = operation
    const [received] = sent.deliveries
    const replied = sent.reply?.event
    if (request.type !== reportType || reply?.body.type !== `${reportType}_ok`) return []
    if (received === undefined || replied === undefined) return []
    const writes = getWrites(run).filter((write) => write.node === node)
    const countAt = ({ id }: TracePoint, stage: 'received' | 'acknowledged') => ({
      total_writes: writes.filter((write) => write[stage] !== undefined && write[stage].id < id).length,
      total_gossip_msgs: countGossip(node, id),
      keys_stored: history.observedKeys.filter((key) => history.entryAt(node, key, id)).length,
    })
    const min = countAt(received, 'acknowledged')
    const max = countAt(replied, 'received')
    return [{ operation, node, received, replied, reported: reply.body, min, max }]
  })
})

/** Reported counters must match the trace exactly, and `msgs_per_write` must match up to rounding. */
export function checkCostReports(run: Run): Finding {
  for (const report of getReports(run)) {
    const { reported, min, max } = report
    for (const field of Object.keys(counterDescriptions) as Counter[]) {
      const actual = reported[field]
      if (Number.isInteger(actual) && Number(actual) >= min[field] && Number(actual) <= max[field]) continue
      return failField(report, field, min[field], `the number of ${counterDescriptions[field]}`)
    }
    const writes = Number(reported.total_writes)
    const messages = Number(reported.total_gossip_msgs)
    const ratio = writes === 0 ? 0 : messages / writes
    const tolerance = writes === 0 ? 0 : Math.max(relativeTolerance * ratio, absoluteTolerance)
    const actual = reported.msgs_per_write
    if (typeof actual === 'number' && Math.abs(actual - ratio) <= tolerance) continue
    return failField(
      report,
      'msgs_per_write',
      ratio,
      `for ${pluralize(messages, 'message')} and ${pluralize(writes, 'write')}`,
    )
  }
  return holds
}

function failField(
  { operation, node, reported }: CostReport,
  field: Counter | 'msgs_per_write',
  expected: number,
  explanation: string,
): Violation {
  return failRequest(operation, {
    reason: `wrong-${field.replaceAll('_', '-')}`,
    message: `${node} reported ${field}: ${formatValue(reported[field])}. Expected ${formatNumber(expected)}, ${explanation}.`,
    expected,
    actual: reported[field],
  })
}

/** Counts the matching messages that a node sent to other nodes. Calls `matches` once per message, in order. */
export function createSendCounter({ index }: Run, matches: (message: SentMessage) => boolean): RunningCount {
  const idsBySender = new Map<string, number[]>()
  for (const { event } of index.serverMessages.filter(isToOtherNode).filter(matches)) {
    const ids = idsBySender.get(event.src) ?? []
    ids.push(event.id)
    idsBySender.set(event.src, ids)
  }
  return (node, eventId) => (idsBySender.get(node) ?? []).findLastIndex((id) => id < eventId) + 1
}

/** Like `createSendCounter`, but skips replies and counts messages with the same key only once. */
export function createDistinctSendCounter(
  run: Run,
  getKey: (event: EventOf<'send'>) => string,
): RunningCount {
  const seen = new Set<string>()
  return createSendCounter(run, (message) => {
    const key = `${message.event.src} ${getKey(message.event)}`
    if (!isForward(message) || seen.has(key)) return false
    seen.add(key)
    return true
  })
}

/**
 * Tests the hypothesis that the program computes `field` as `wrongCount`. If every report fits it and at least one is
 * wrong, returns evidence that cites the report with the largest error.
 */
export function detectMiscount(
  run: Run,
  field: Counter,
  wrongCount: RunningCount,
  description: string,
): string | undefined {
  let evidence: string | undefined
  let largestError = 0
  for (const { node, received, replied, reported, min, max } of getReports(run)) {
    const actual = reported[field]
    if (typeof actual !== 'number') return undefined
    if (actual < wrongCount(node, received.id) || actual > wrongCount(node, replied.id)) return undefined
    const expected = actual < min[field] ? min[field] : Math.min(actual, max[field])
    const error = Math.abs(actual - expected)
    if (error <= largestError) continue
    largestError = error
    evidence = `At ${formatTime(received.at)}, ${node} reported ${field}: ${formatNumber(actual)} instead of ${formatNumber(expected)}. Every report ${description}.`
  }
  return evidence
}
