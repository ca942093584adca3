import type { Run } from '#checks'

const defaultFanout = 2

/** Looks up a node's fanout at a given event, based on the last `configure` request it had received. */
export function createFanoutLookup({ index }: Run): (node: string, eventId: number) => number {
  const changes = new Map<string, { from: number; fanout: number }[]>()
  for (const { request, node, sent } of index.operations) {
    const [arrival] = sent.deliveries
    if (request.type !== 'configure' || arrival === undefined) continue
    changes.set(node, [...(changes.get(node) ?? []), { from: arrival.id, fanout: request.fanout as number }])
  }
  return (node, eventId) =>
    changes.get(node)?.findLast(({ from }) => from <= eventId)?.fanout ?? defaultFanout
}
