import {
  type Finding,
  fail,
  formatNumber,
  formatValue,
  getReplicaHistory,
  holds,
  type ReplicaHistory,
  type Run,
  step,
} from '#checks'
import { isForward, isToOtherNode } from '#trace'

/** Replies may round the ratio. */
const roundingError = 0.01

/** `gossip_stats` must match the trace, either when the request arrived or when the node replied. */
export function checkStats(run: Run): Finding {
  const operations = run.index.operations.filter(
    ({ request, reply }) => request.type === 'gossip_stats' && reply?.body.type === 'gossip_stats_ok',
  )
  if (operations.length === 0) return holds
  const history = getReplicaHistory(run)
  for (const operation of operations) {
    const { node, sent, reply } = operation
    const [arrival] = sent.deliveries
    if (arrival === undefined || reply === undefined) continue
    const eventIds = [arrival.id, sent.reply?.event.id ?? arrival.id]
    const snapshots = eventIds.map((id) => countsAt(run, history, node, id))
    for (const field of Object.keys(fieldDescriptions) as (keyof typeof fieldDescriptions)[]) {
      const actual = reply.body[field]
      const tolerance = field === 'messages_per_op' ? roundingError : 0
      if (
        typeof actual === 'number' &&
        snapshots.some((counts) => Math.abs(counts[field] - actual) <= tolerance)
      )
        continue
      const expected = snapshots[0]?.[field] ?? 0
      return fail({
        reason: 'wrong-stats',
        message: `${node} reported ${field}: ${formatValue(actual)}, expected ${formatNumber(expected)} (${fieldDescriptions[field]}).`,
        at: arrival.at,
        expected: { [field]: expected },
        actual: { [field]: actual ?? null },
        steps: [step.requested(operation), step.replied(operation)],
      })
    }
  }
  return holds
}

const fieldDescriptions = {
  broadcasts_received: 'broadcasts received from clients',
  gossip_messages_sent: 'messages sent to other nodes, excluding replies',
  unique_messages: 'distinct values stored',
  messages_per_op: 'messages sent per broadcast received',
}

function countsAt({ index }: Run, history: ReplicaHistory, node: string, id: number) {
  const sent = index.serverMessages.filter(
    (message) =>
      message.event.src === node && message.event.id < id && isForward(message) && isToOtherNode(message),
  ).length
  const received = index.operations.filter(
    (operation) =>
      operation.node === node &&
      operation.request.type === 'broadcast' &&
      (operation.sent.deliveries[0]?.id ?? id) < id,
  ).length
  return {
    broadcasts_received: received,
    gossip_messages_sent: sent,
    unique_messages: history.keysAt(node, { id }).length,
    messages_per_op: received === 0 ? 0 : sent / received,
  }
}
