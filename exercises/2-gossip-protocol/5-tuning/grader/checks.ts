import {
  fail,
  failRequest,
  format,
  groupBy,
  maxBy,
  measureLatency,
  memoizePerRun,
  quantile,
  type Run,
  type Step,
  step,
  subjects,
} from '#checks'
import { describePace, findPace, findRoute } from '#gossip'
import { findWrites, broadcastWorkload as workload } from '#sets'
import { isToOtherNode, type Value } from '#trace'
import { findEndOfHandler } from '../../../shared/delayed-replies.ts'

/** `perOp` is messages between nodes, including replies, per client request. */
export const limits = { perOp: 30, starPerOp: 5, medianMs: 400, maxMs: 600 }

/** The convergence deadline, counted from the last heal or the value's ack, whichever is later. */
export const healWithinMs = 5000

/** Messages count from the first request until this fraction of the load's duration after the last: 2 s after 20 s. */
const drainFraction = 0.1

const statsFields = [
  { field: 'broadcasts_received', meaning: 'broadcasts received from clients' },
  { field: 'gossip_messages_sent', meaning: 'messages sent to other nodes, excluding replies' },
  { field: 'unique_messages', meaning: 'distinct values stored' },
  { field: 'messages_per_op', meaning: 'messages sent per broadcast received' },
] as const

/** `gossip_stats` must match the trace, at some moment between the request's arrival and its reply. */
export function* reportsStats(run: Run) {
  for (const { operation, node, at, reply, arrival, replyEvent } of run.exchanges('gossip_stats')) {
    const first = countEvents(run, node, arrival)
    const last = {
      ...countEvents(run, node, replyEvent),
      stored: run.replicas.valuesAt(node, findEndOfHandler(run, replyEvent)).length,
    }
    const before = toStats(first.received, first)
    // A broadcast that is still in progress doesn't have to count yet.
    const receivedCounts = [first.replied, Math.max(1, first.replied), last.received].filter(
      (count) => count <= last.received,
    )
    const extremes = receivedCounts.flatMap((count) => [toStats(count, first), toStats(count, last)])
    for (const { field, meaning } of statsFields) {
      const actual = reply[field]
      const roundingError = field === 'messages_per_op' ? 0.01 : 0
      const bounds = extremes.map((stats) => stats[field])
      const isInRange = (count: number) =>
        count >= Math.min(...bounds) - roundingError && count <= Math.max(...bounds) + roundingError
      if (typeof actual === 'number' && isInRange(actual)) continue
      yield failRequest(operation, {
        reason: 'wrong-stats',
        replyField: field,
        message: `${node} reported ${field}: ${format.value(actual)}, expected ${format.number(before[field])} (${meaning}).`,
        at,
        expected: { [field]: before[field] },
        actual: { [field]: actual ?? null },
      })
    }
  }
}

const getSendsByNode = memoizePerRun((run) =>
  groupBy(run.forwards().filter(isToOtherNode), ({ event }) => event.src),
)

type Counts = { received: number; replied: number; sent: number; stored: number }

function countEvents(run: Run, node: string, { id }: { id: number }): Counts {
  const writes = run.requests('broadcast').filter((write) => write.node === node)
  return {
    received: writes.filter(({ sent }) => (sent.deliveries[0]?.id ?? id) < id).length,
    replied: writes.filter(({ sent }) => (sent.reply?.event.id ?? id) < id).length,
    sent: (getSendsByNode(run).get(node) ?? []).filter(({ event }) => event.id < id).length,
    stored: run.replicas.valuesAt(node, { id }).length,
  }
}

const toStats = (received: number, { sent, stored }: Counts) => ({
  broadcasts_received: received,
  gossip_messages_sent: sent,
  unique_messages: stored,
  messages_per_op: received === 0 ? 0 : sent / received,
})

export function* limitsCost(run: Run, limit: number) {
  const { requests, drainMs, counted, messages, perOp } = measureCost(run)
  if (!isUnderLoad(run) || perOp < limit) return
  const byType = [...groupBy(counted, ({ event }) => event.body.type).values()]
  const mostCommon = byType.sort((a, b) => b.length - a.length).slice(0, 3)
  const { kind, at } = run.trace.end
  const isPartitioned = run.plan.faults.length > 0
  const setting = isPartitioned ? 'In a run with a partition, ' : ''
  // The latency limits don't apply during a partition.
  const latency = isPartitioned ? '' : ` ${describeLatency(run)}`
  const requestCount = format.count(requests, 'request')
  const messageCount = format.count(messages, 'message')
  const drainTime = format.duration(Math.round(drainMs / 100) * 100)
  yield fail({
    reason: isPartitioned ? 'too-many-messages-in-partition' : 'too-many-messages',
    message:
      kind === 'finished'
        ? `${setting}${requestCount} cost ${messageCount}, counted until ${drainTime} after the last one. ` +
          `That's ${format.number(perOp)} per request (limit ${limit}).${latency}`
        : `The nodes used up the budget for all ${requestCount} (under ${limit} messages each) by ${format.time(at)}, ` +
          `so the run was stopped after ${messageCount}.`,
    at,
    expected: limit,
    actual: perOp,
    counted: { noun: 'message', messages: counted },
    steps: [
      ...run.events('partition', 'heal').map(step.fault),
      ...mostCommon.map((sends) => {
        const { event } = sends.at(-1) ?? sends[0]
        const total = format.count(sends.length, `"${event.body.type}" message`)
        const dropped = sends.filter(({ drops }) => drops.some(({ reason }) => reason === 'partition')).length
        const losses = dropped > 0 ? `, and the partition had dropped ${format.number(dropped)}` : ''
        return step.event(event, `The nodes had sent ${total}${losses}.`)
      }),
    ],
  })
}

/** Whether the load is large enough for a meaningful rate. One that was shrunk for another check isn't. */
const isUnderLoad = (run: Run) => run.plan.operations.length >= 500

export const fullLoad = subjects.define('the run had too few requests', isUnderLoad)

/** Counts all planned requests, even if the run was stopped early. */
export function measureCost(run: Run) {
  const times = run.plan.operations.filter(({ body }) => body.type !== 'configure').map(({ at }) => at)
  const from = Math.min(...times)
  const last = Math.max(...times)
  const drainMs = drainFraction * (last - from)
  const counted = run.messages({ since: from, before: last + drainMs })
  return {
    requests: times.length,
    drainMs,
    counted,
    messages: counted.length,
    perOp: counted.length / times.length,
  }
}

/** `costLimit` is only quoted, because lower latency usually costs messages. */
export function* limitsLatency(run: Run, costLimit = limits.perOp) {
  const { medianMs, maxMs, isFast, spreads, slowest } = judgeLatency(run)
  if (!isUnderLoad(run) || isFast || slowest === undefined) return
  const isComplete = Number.isFinite(maxMs)
  const failWith = ({ value, requestedAt, latencyMs, lastNode: node }: typeof slowest, cause?: Step) =>
    fail({
      reason: isComplete ? 'latency-too-high' : 'incomplete-propagation',
      message: `${describeLatency(run)} ${describeCost(run, costLimit)}`,
      at: requestedAt + Math.min(latencyMs, limits.maxMs),
      expected: { medianMs: limits.medianMs, maxMs: limits.maxMs },
      actual: isComplete ? { medianMs, maxMs } : undefined,
      steps: [
        step.note(requestedAt, `A client broadcast ${format.value(value)}, one of the slow values.`, {
          value,
        }),
        ...describePath(run, value, node),
        cause,
        !isComplete &&
          step.missing(run.trace.end.at, `${node} hadn't stored it when the run ended.`, { node, value }),
      ],
    })
  // Show the first slow value, because only the start of the run has its code recorded.
  const slowMs = maxMs >= limits.maxMs ? limits.maxMs : medianMs
  const first = spreads.find(({ latencyMs }) => latencyMs >= slowMs) ?? slowest
  const pace = isComplete ? findPace(run, first.value, first.lastNode) : undefined
  yield { ...failWith(slowest), shownAs: pace && failWith(first, describePace(pace)) }
}

function describeCost(run: Run, limit: number): string {
  return `The cost was ${format.count(measureCost(run).perOp, 'message')} per request (limit ${limit}).`
}

function describeLatency(run: Run): string {
  const { medianMs, maxMs, spreads } = judgeLatency(run)
  // A value that was still spreading when the run ended had at least this long.
  const tailMs = run.endsAt - Math.max(...spreads.map(({ requestedAt }) => requestedAt))
  const show = (ms: number) => (Number.isFinite(ms) ? format.time(ms) : `over ${format.time(tailMs)}`)
  return (
    `The time to reach every node was ${show(medianMs)} for the median value (limit ${show(limits.medianMs)}), ` +
    `and ${show(maxMs)} for the slowest (limit ${show(limits.maxMs)}).`
  )
}

/** Compares the latencies of the answered broadcasts with the limits, and finds the node that each value reached last. */
export function judgeLatency(run: Run) {
  const spreads = [...findWrites(run, workload)].flatMap(([value, writes]) => {
    if (!writes.some(({ reply }) => reply)) return []
    const learned = run.replicas.learned(value)
    const storedAt = (node: string) => learned.get(node)?.at ?? Number.POSITIVE_INFINITY
    const lastNode = maxBy(run.nodes, storedAt) as string
    const requestedAt = Math.min(...writes.map(({ invokedAt }) => invokedAt))
    const latencyMs = measureLatency(run, { value, requestedAt }, { nodes: run.nodes })
    return { value, requestedAt, lastNode, latencyMs }
  })
  const latencies = spreads.map(({ latencyMs }) => latencyMs)
  const medianMs = quantile(latencies, 0.5) ?? 0
  const maxMs = quantile(latencies, 1) ?? 0
  const isFast = medianMs < limits.medianMs && maxMs < limits.maxMs
  return { medianMs, maxMs, isFast, spreads, slowest: maxBy(spreads, ({ latencyMs }) => latencyMs) }
}

function describePath(run: Run, value: Value, node: string): Step[] {
  return findRoute(run, value, node).map((learn) => {
    const { message } = run.triggerOf(learn)
    return message ? step.received(message, value) : step.stateChanged(learn)
  })
}
