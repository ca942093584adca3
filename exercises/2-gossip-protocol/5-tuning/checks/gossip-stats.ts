import {
  type Finding,
  formatNumber,
  formatTime,
  formatValue,
  getReplicaHistory,
  holds,
  type ReplicaHistory,
  type Run,
} from '#checks'
import { isForward, isToOtherNode } from '#trace'

/** How far a ratio may be from the exact one, for who rounds it. */
const roundingError = 0.01

/** `gossip_stats` tells what the trace counted on that node, until the request came or until it was answered. */
export function statsAgree(run: Run): Finding {
  const { index, trace } = run
  const asked = index.operations.filter(
    ({ request, reply }) => request.type === 'gossip_stats' && reply?.body.type === 'gossip_stats_ok',
  )
  if (asked.length === 0) return holds
  const knowing = getReplicaHistory(run)
  for (const { node, sent, reply } of asked) {
    const [arrival] = sent.deliveries
    if (arrival === undefined || reply === undefined) continue
    const until = [arrival.id, sent.reply?.event.id ?? arrival.id]
    const counted = until.map((id) => countsAt(run, knowing, node, id))
    for (const field of ['broadcasts_received', 'gossip_messages_sent', 'unique_messages'] as const) {
      const said = reply.body[field]
      if (counted.some((counts) => counts[field] === said)) continue
      return differs(node, arrival.at, field, formatNumber(counted[0]?.[field] ?? 0), said)
    }
    const said = reply.body.messages_per_op
    const ratios = counted.map(({ ratio }) => ratio)
    if (typeof said === 'number' && ratios.some((ratio) => Math.abs(ratio - said) <= roundingError)) continue
    return differs(node, arrival.at, 'messages_per_op', formatNumber(ratios[0] ?? 0), said)
  }
  return holds

  function differs(node: string, at: number, field: string, expected: string, said: unknown): Finding {
    return {
      kind: 'fails',
      at,
      message: `At ${formatTime(at)} ${node} was asked for its "gossip_stats". By then ${meaning[field]} ${expected}; its ${field} was ${formatValue(said as never)}.`,
      chain: trace.end.kind === 'finished' ? [] : ['The run was stopped early.'],
    }
  }
}

const meaning: { [field: string]: string } = {
  broadcasts_received: 'the number of broadcasts that clients had sent it was',
  gossip_messages_sent: 'the number of messages it had sent to other nodes, answers left out, was',
  unique_messages: 'the number of values it knew was',
  messages_per_op: 'messages sent for each broadcast received were',
}

function countsAt({ index }: Run, knowing: ReplicaHistory, node: string, id: number) {
  const sent = index.serverMessages.filter(
    (one) => one.event.src === node && one.event.id < id && isForward(one) && isToOtherNode(one),
  ).length
  const received = index.operations.filter(
    (one) => one.node === node && one.request.type === 'broadcast' && (one.sent.deliveries[0]?.id ?? id) < id,
  ).length
  return {
    broadcasts_received: received,
    gossip_messages_sent: sent,
    unique_messages: knowing.keysAt(node, { id }).length,
    ratio: received === 0 ? 0 : sent / received,
  }
}
