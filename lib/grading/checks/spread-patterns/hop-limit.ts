import { type Body, isClient, isHeader, valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** A number that goes down to this is used up. */
const usedUp = 1

/**
 * A field of the messages that brought a value to `from` went down, or up, by one with each hop, and `from` did not
 * pass the value on. Nor did any message of the run have a count beyond that.
 */
export function matchHopLimit({ run, value, from }: PropagationStall): StallPattern | undefined {
  const key = valueKey(value)
  if (getOutgoingGossip(run, from).some(({ keys }) => keys.has(key))) return undefined
  const bodies = bodiesTo({ run, value, from })
  const [first, second] = bodies
  if (first === undefined || second === undefined) return undefined
  for (const field of Object.keys(first)) {
    if (isHeader(field)) continue
    const counts = bodies.map((body) => body[field])
    if (!counts.every((count): count is number => typeof count === 'number')) continue
    const [start = 0, next = 0] = counts
    const step = next - start
    if (Math.abs(step) !== 1 || counts.some((count, index) => count !== start + index * step)) continue
    const last = counts.at(-1) ?? 0
    if (step < 0 && last > usedUp) continue
    const isBeyond = ({ [field]: count }: Body) => typeof count === 'number' && (count - last) * step > 0
    if (run.index.serverMessages.some(({ event }) => isBeyond(event.body))) continue
    return { kind: 'counted-hops', field, counts }
  }
  return undefined
}

/** The messages by which the value came from node to node, the first one first. */
function bodiesTo({ run, value, from }: Pick<PropagationStall, 'run' | 'value' | 'from'>): Body[] {
  const learned = run.index.replicaState.get(valueKey(value))?.learned
  const bodies: Body[] = []
  for (let node = from; ; ) {
    const cause = run.trace.events[learned?.get(node)?.cause ?? -1]
    if (cause?.kind !== 'deliver' || isClient(cause.src) || bodies.length >= run.trace.plan.nodes.length)
      return bodies
    bodies.unshift(run.index.sent[cause.message]?.event.body ?? { type: '' })
    node = cause.src
  }
}
