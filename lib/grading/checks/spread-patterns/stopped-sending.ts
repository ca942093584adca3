import { getOutgoingGossip, hasRepliedToPeers } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** So many rounds make a rhythm, whose end needs a reason. */
const leastRounds = 3

/**
 * A node that had sent by a timer again and again, or last as many values in a message as any node ever did, and had
 * sent nothing more when the value came. Who only sends when something new comes is silent before for no reason.
 */
export function matchStoppedSending({ run, from, since }: PropagationStall): StallPattern | undefined {
  const talk = getOutgoingGossip(run, from)
  const last = talk.at(-1)
  if (last === undefined || last.event.id >= since.id) return undefined
  const timed = talk.filter(({ event }) => run.trace.events[event.cause ?? -1]?.kind === 'timer')
  const rounds = new Set(timed.map(({ event }) => event.at))
  const most = Math.max(
    ...run.trace.plan.nodes.flatMap((node) => getOutgoingGossip(run, node).map(({ keys }) => keys.size)),
  )
  const wasFull = last.keys.size > 1 && last.keys.size === most
  if (!wasFull && rounds.size < leastRounds) return undefined
  return {
    kind: 'fell-silent',
    at: last.event.at,
    type: last.event.body.type,
    values: wasFull ? last.keys.size : 0,
    sendsReplies: hasRepliedToPeers(run, from),
  }
}
