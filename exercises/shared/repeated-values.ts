import type { RequestSlot } from '#scenarios'

type Write = Pick<RequestSlot, 'at' | 'node' | 'item'>

/**
 * Sends a repeat to the value's first node while the value may still be spreading. Two origins would each start a
 * broadcast, so no program could use each tree edge only once. Returns the writes in time order.
 */
export function routeRepeatsToOrigin(writes: Write[], spreadMs: number): Write[] {
  const firstWrites = new Map<number, Write>()
  return writes
    .toSorted((a, b) => a.at - b.at)
    .map((write) => {
      const first = firstWrites.get(write.item) ?? write
      firstWrites.set(write.item, first)
      return write.at < first.at + spreadMs ? { ...write, node: first.node } : write
    })
}
