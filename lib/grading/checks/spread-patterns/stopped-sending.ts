import { getOutgoingGossip, hasRepliedToPeers } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** The number of timer rounds that shows that a node gossips periodically. */
const minRounds = 3

/**
 * Matches if the sender stopped before the value arrived, after either periodic rounds or a full batch.
 * Otherwise silence is normal, because some programs send only when they learn a new value.
 */
export function matchStoppedSending({ run, from, startEvent }: PropagationStall): StallPattern | undefined {
  const gossip = getOutgoingGossip(run, from)
  const last = gossip.at(-1)
  if (last === undefined || last.event.id >= startEvent.id) return undefined
  const timerSends = gossip.filter(({ event }) => run.trace.events[event.cause ?? -1]?.kind === 'timer')
  const rounds = new Set(timerSends.map(({ event }) => event.at))
  const maxBatchSize = Math.max(
    ...run.trace.plan.nodes.flatMap((node) => getOutgoingGossip(run, node).map(({ keys }) => keys.size)),
  )
  const wasFull = last.keys.size > 1 && last.keys.size === maxBatchSize
  if (!wasFull && rounds.size < minRounds) return undefined
  return {
    kind: 'stopped-sending',
    at: last.event.at,
    type: last.event.body.type,
    values: wasFull ? last.keys.size : 0,
    sendsReplies: hasRepliedToPeers(run, from),
  }
}
