import { type Finding, fail, formatValue, holds, pluralize, type Run, step } from '#checks'
import { type Value, valueKey } from '#trace'

/**
 * A `gossip_round` reply must match what the node sent. `messages_sent` is ambiguous, so it may count the requests,
 * the values per request or the values in total.
 */
export function checkRoundReplies({ index }: Run): Finding {
  for (const operation of index.operations) {
    const { request, node, sent, reply } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'gossip_round' || reply?.body.type !== 'gossip_round_ok' || arrival === undefined)
      continue
    const { peers_contacted, messages_sent } = reply.body
    const pushes = index.serverMessages.filter(
      ({ event }) => event.cause === arrival.id && event.src === node && event.body.type === 'gossip_sync',
    )
    const peers = [...new Set(pushes.map(({ event }) => event.dest))]
    const sizes = pushes.map(({ event }) => countDistinct(event.body.messages as Value[]))
    const totalValues = sizes.reduce((sum, size) => sum + size, 0)
    const acceptedCounts = [pushes.length, totalValues, ...(new Set(sizes).size === 1 ? sizes : [])]
    const steps = [
      step.requested(operation),
      ...pushes.slice(0, 3).map((push) => step.sent(push)),
      step.replied(operation),
    ]
    const summary = `it sent ${pluralize(pushes.length, '"gossip_sync" message')}`
    if (pushes.length !== peers.length || peers.length !== peers_contacted) {
      return fail({
        reason: pushes.length === peers.length ? 'wrong-peers-contacted' : 'duplicate-target',
        message: `${node} reported peers_contacted: ${formatValue(peers_contacted)}, but ${summary} to ${pluralize(peers.length, 'peer')}. A round sends one message per peer, all at once.`,
        at: arrival.at,
        expected: peers.length,
        actual: peers_contacted,
        steps,
      })
    }
    if (!acceptedCounts.includes(Number(messages_sent))) {
      return fail({
        reason: 'wrong-messages-sent',
        message: `${node} reported messages_sent: ${formatValue(messages_sent)}, but ${summary} with ${pluralize(totalValues, 'value')} in total.`,
        at: arrival.at,
        expected: [...new Set(acceptedCounts)],
        actual: messages_sent,
        steps,
      })
    }
  }
  return holds
}

function countDistinct(values: unknown): number {
  return Array.isArray(values) ? new Set(values.map((value) => valueKey(value))).size : 0
}
