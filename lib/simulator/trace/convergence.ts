import { valueKey } from '../protocol/message.ts'
import type { TraceIndex, ValueReplicas } from './trace-index.ts'
import type { StoreWrite } from './writes.ts'

/** An acknowledged write, and the milliseconds until every live node had it; undefined where some node never had. */
export type WriteConvergence = { write: StoreWrite; ms: number | undefined }

/**
 * When each acknowledged write had converged: from the moment it came to its node until every live node held it, or one
 * of the same key that came later, or the one that all ended with. What is overwritten on its way never arrives, and
 * nobody waits for it.
 */
export function measureConvergence(facts: TraceIndex, writes: readonly StoreWrite[]): WriteConvergence[] {
  const byKey = new Map<string, StoreWrite[]>()
  for (const write of writes) byKey.set(write.key, [...(byKey.get(write.key) ?? []), write])
  return [...byKey.values()].flatMap((ofKey) => convergedOf(facts, ofKey))
}

/** The writes of one key, from the last to the first: whoever has the later one has the earlier. */
function convergedOf(
  { replicaState, liveNodes }: TraceIndex,
  writes: readonly StoreWrite[],
): WriteConvergence[] {
  const known = writes.flatMap(({ entryId }) => replicaState.get(valueKey(entryId)) ?? [])
  const final = known.find(({ holders }) => holders.size === liveNodes.size)
  const reached = new Map([...liveNodes].map((node) => [node, learnedAt(final, node)]))
  const converged: WriteConvergence[] = []
  for (const write of [...writes].reverse()) {
    const itself = replicaState.get(valueKey(write.entryId))
    for (const node of liveNodes) {
      const earlier = Math.min(reached.get(node) ?? never, learnedAt(itself, node))
      reached.set(node, earlier)
    }
    if (write.acknowledged === undefined) continue
    const ms = toMicroseconds(Math.max(...reached.values()) - write.received.at)
    converged.push({ write, ms: Number.isFinite(ms) ? Math.max(0, ms) : undefined })
  }
  return converged.reverse()
}

/** Simulated times are exact to the microsecond; their difference, as a binary fraction, is not. */
function toMicroseconds(ms: number): number {
  return Math.round(ms * 1000) / 1000
}

const never = Number.POSITIVE_INFINITY

function learnedAt(known: ValueReplicas | undefined, node: string): number {
  return known?.learned.get(node)?.at ?? never
}
