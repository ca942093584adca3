import { type Finding, formatList, formatTime, formatValue, holds, pluralize, type Run } from '#checks'
import { type Value, valueKey } from '#trace'

/**
 * A round that a client asked for went to as many peers as the answer says. `messages_sent` may count the requests, the
 * values in each, or the values in all of them: its name says all of that.
 */
export function roundsAsAnswered({ index }: Run): Finding {
  for (const { request, node, sent, reply } of index.operations) {
    const [arrival] = sent.deliveries
    if (request.type !== 'gossip_round' || reply?.body.type !== 'gossip_round_ok' || arrival === undefined)
      continue
    const { peers_contacted, messages_sent } = reply.body
    const pushes = index.serverMessages.filter(
      ({ event }) => event.cause === arrival.id && event.src === node && event.body.type === 'gossip_sync',
    )
    const peers = [...new Set(pushes.map(({ event }) => event.dest))]
    const sizes = pushes.map(({ event }) => sizeOf(event.body.messages as Value[]))
    const values = sizes.reduce((sum, size) => sum + size, 0)
    const counts = [pushes.length, values, ...(new Set(sizes).size === 1 ? sizes : [])]
    const asked = `At ${formatTime(arrival.at)} ${node} was asked for a "gossip_round" and answered peers_contacted ${formatValue(peers_contacted)} and messages_sent ${formatValue(messages_sent)}.`
    if (pushes.length !== peers.length || peers.length !== peers_contacted) {
      const did =
        pushes.length === 0
          ? 'It sent no "gossip_sync" then.'
          : `It sent ${pluralize(pushes.length, '"gossip_sync"', '"gossip_sync"')} then, to ${formatList(pushes.map(({ event }) => event.dest))}.`
      const early =
        pushes.length < Number(peers_contacted) ? ['All messages of a round leave at one instant.'] : []
      return { kind: 'fails', at: arrival.at, message: `${asked} ${did}`, chain: early }
    }
    if (!counts.includes(Number(messages_sent))) {
      const sent = pluralize(pushes.length, '"gossip_sync"', '"gossip_sync"')
      return {
        kind: 'fails',
        at: arrival.at,
        message: `${asked} It sent ${sent} then, with ${pluralize(values, 'value')} in all.`,
      }
    }
  }
  return holds
}

function sizeOf(list: unknown): number {
  return Array.isArray(list) ? new Set(list.map((value) => valueKey(value))).size : 0
}
