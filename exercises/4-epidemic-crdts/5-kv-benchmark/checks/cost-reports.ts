import {
  describeStoreChange,
  describeWrite,
  type Finding,
  failRequest,
  formatNumber,
  formatValue,
  getStoreHistory,
  holds,
  memoizePerRun,
  pluralize,
  type Run,
  type Step,
  step,
} from '#checks'
import {
  type Body,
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

export type Counter = keyof typeof counterDescriptions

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

const maxEventsShown = 3

export function findWrongCounter({ reported, min, max }: CostReport): Counter | undefined {
  return (Object.keys(counterDescriptions) as Counter[]).find((field) => {
    const actual = reported[field]
    return !Number.isInteger(actual) || Number(actual) < min[field] || Number(actual) > max[field]
  })
}

/** Reported counters must match the trace exactly, and `msgs_per_write` must match up to rounding. */
export function checkCostReports(run: Run): Finding {
  for (const report of getReports(run)) {
    const { operation, node, reported, min } = report
    const failField = (field: string, expected: number, explanation: string, steps: Step[] = []) => {
      const actual = reported[field]
      const message = `${node} reported ${field}: ${formatValue(actual)}${typeof actual === 'string' ? ', which is a string' : ''}. Expected ${formatNumber(expected)}, ${explanation}.`
      return failRequest(operation, { reason: toReason(field), message, expected, actual, steps })
    }
    const field = findWrongCounter(report)
    if (field !== undefined)
      return failField(
        field,
        min[field],
        `the number of ${counterDescriptions[field]}`,
        listCounted(run, report, field),
      )
    const writes = Number(reported.total_writes)
    const messages = Number(reported.total_gossip_msgs)
    const ratio = writes === 0 ? 0 : messages / writes
    const tolerance = writes === 0 ? 0 : Math.max(relativeTolerance * ratio, absoluteTolerance)
    const actual = reported.msgs_per_write
    if (typeof actual !== 'number' || Math.abs(actual - ratio) > tolerance)
      return failField(
        'msgs_per_write',
        ratio,
        `for ${pluralize(messages, 'message')} and ${pluralize(writes, 'write')}`,
      )
  }
  return holds
}

export function toReason(field: string): string {
  return `wrong-${field.replaceAll('_', '-')}`
}

/** The last few events that the workbench counted, and a total for the rest. */
function listCounted(run: Run, { node, received }: CostReport, field: Counter): Step[] {
  const history = getStoreHistory(run)
  const sends = findSends(run, isForward).filter(({ event }) => event.src === node && event.id < received.id)
  const counted = {
    total_writes: getWrites(run)
      .filter((write) => write.node === node && write.received.id < received.id)
      .map((write) => describeWrite(write)),
    total_gossip_msgs: sends.map((message) => step.sent(message)),
    keys_stored: history.observedKeys
      .flatMap((key) => history.entryAt(node, key, received.id) ?? [])
      .map(({ startEvent }) => describeStoreChange(run, startEvent)),
  }[field].sort((a, b) => a.at - b.at)
  if (counted.length <= maxEventsShown) return counted
  const types = sends.map(({ event }) => event.body.type)
  const byType = [...new Set(types)].map(
    (type) => `${types.filter((other) => other === type).length} × "${type}"`,
  )
  const summary = field === 'total_gossip_msgs' ? byType.join(', ') : counted.length
  const total = `For ${field}, the workbench counted ${summary}. The last ${maxEventsShown} are shown above.`
  return [...counted.slice(-maxEventsShown), step.note(received.at, total, { node })]
}

function findSends({ index }: Run, matches: (message: SentMessage) => boolean): SentMessage[] {
  return index.serverMessages.filter(isToOtherNode).filter(matches)
}

/** A per-node counter's value as of the given event. */
export type RunningCount = (node: string, eventId: number) => number

/** Counts the matching messages that a node sent to other nodes. Calls `matches` once per message, in order. */
export function createSendCounter(run: Run, matches: (message: SentMessage) => boolean): RunningCount {
  const ids = new Map(run.trace.plan.nodes.map((node): [string, number[]] => [node, []]))
  for (const { event } of findSends(run, matches)) ids.get(event.src)?.push(event.id)
  return (node, eventId) => (ids.get(node) ?? []).findLastIndex((id) => id < eventId) + 1
}
