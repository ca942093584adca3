import type { Run } from '#checks'

export type BatchLimits = { maxBatch: number; maxDelayMs: number }

/** These apply until a node receives a `configure` request. */
export const defaultLimits: BatchLimits = { maxBatch: 10, maxDelayMs: 50 }

/** The tolerance on deadlines, equal to the shortest possible timer delay. */
export const slackMs = 1

/** Returns a lookup for the limits that applied to a node at a given trace event. */
export function indexLimits({ index }: Run): (node: string, eventId: number) => BatchLimits {
  const changes = new Map<string, { from: number; limits: BatchLimits }[]>()
  for (const { request, node, sent } of index.operations) {
    const [arrival] = sent.deliveries
    if (request.type !== 'configure' || arrival === undefined) continue
    const limits = { maxBatch: request.max_batch as number, maxDelayMs: request.max_delay_ms as number }
    changes.set(node, [...(changes.get(node) ?? []), { from: arrival.id, limits }])
  }
  return (node, eventId) =>
    changes.get(node)?.findLast(({ from }) => from <= eventId)?.limits ?? defaultLimits
}
