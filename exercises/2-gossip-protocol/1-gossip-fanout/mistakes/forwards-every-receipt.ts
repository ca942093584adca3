import { cite, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { type EventOf, isClient } from '#trace'
import { findWaves, getGossipValue, type Wave } from '../checks/waves.ts'

export const missingDeduplication: Mistake = {
  slug: 'forwards-every-receipt',
  title: 'Missing deduplication',
  cause:
    'The node forwards a value every time it arrives. Each message then causes `fanout` more, so traffic grows without bound.',
  fix: 'Forward only new values. If the node already has the value, count a duplicate and stop.',
  /** Every duplicate gossip directly triggered a forward. Resends on a reply, timer or client request don't count. */
  *evidence(run) {
    const duplicates = findDuplicateDeliveries(run)
    const forwarded = duplicates.flatMap(({ wave, delivery }) => {
      const sent = wave.sends.find(({ event }) => event.cause === delivery.id)
      return sent === undefined ? [] : [{ wave, delivery, sent }]
    })
    if (duplicates.length - forwarded.length > maxUnforwarded) return
    for (const { wave, delivery, sent } of forwarded)
      yield cite(
        [wave.receipt, delivery, sent],
        `${wave.node} first received ${formatValue(wave.value)} at ${formatTime(wave.receipt.at)}, and forwarded it when a duplicate arrived at ${formatTime(delivery.at)}.`,
      )
  },
}

/** The run may be stopped while a node is handling a duplicate. */
const maxUnforwarded = 1

/** Gossip deliveries of values that the receiver already had. With two nodes, there's no peer to forward them to. */
function findDuplicateDeliveries(run: Run): { wave: Wave; delivery: EventOf<'deliver'> }[] {
  const { trace, index } = run
  if (trace.plan.nodes.length <= 2) return []
  const waves = new Map(
    findWaves(run).waves.map((wave) => [`${wave.node} ${JSON.stringify(wave.value)}`, wave]),
  )
  return trace.events.flatMap((delivery) => {
    if (delivery.kind !== 'deliver' || isClient(delivery.src)) return []
    const sent = index.sent[delivery.message]
    const value = sent === undefined || sent.isReply ? undefined : getGossipValue(sent)
    const wave = waves.get(`${delivery.dest} ${JSON.stringify(value)}`)
    const isRepeat = value !== undefined && wave !== undefined && wave.receipt.id !== delivery.id
    return isRepeat ? [{ wave, delivery }] : []
  })
}
