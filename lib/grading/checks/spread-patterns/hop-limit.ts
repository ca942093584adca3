import { type Body, isClient, isHeader, valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

const expiredTtl = 1

/**
 * Matches a TTL or hop counter: a field changed by one on each hop to `from`, which didn't forward the value,
 * and no message in the run went past that count.
 */
export function matchHopLimit({ run, value, from }: PropagationStall): StallPattern | undefined {
  const key = valueKey(value)
  if (getOutgoingGossip(run, from).some(({ keys }) => keys.has(key))) return undefined
  const bodies = getBodiesOnPath({ run, value, from })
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
    if (step < 0 && last > expiredTtl) continue
    const exceedsLimit = ({ [field]: count }: Body) => typeof count === 'number' && (count - last) * step > 0
    if (run.index.serverMessages.some(({ event }) => exceedsLimit(event.body))) continue
    return { kind: 'hop-limit', field, counts }
  }
  return undefined
}

/** The bodies of the messages that carried the value from its origin to `from`, in order. */
function getBodiesOnPath({ run, value, from }: Pick<PropagationStall, 'run' | 'value' | 'from'>): Body[] {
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
