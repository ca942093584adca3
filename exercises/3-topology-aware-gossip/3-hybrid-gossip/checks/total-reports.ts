import { findFirstArrivals, type Run } from '#checks'
import type { Operation } from '#trace'

export type TotalReport = {
  node: string
  operation: Operation
  requestEventId: number
  reported: number
  stored: number
  fromClients: number
}

/** Pairs each `total` in a `hybrid_stats` reply with the number of values the node had stored. */
export function findTotalReports(run: Run): TotalReport[] {
  const arrivals = [...findFirstArrivals(run).values()]
  return run.index.operations.flatMap((operation): TotalReport[] => {
    const { request, reply, node, sent } = operation
    const [arrival] = sent.deliveries
    const reported = reply?.body.total
    if (request.type !== 'hybrid_stats' || arrival === undefined || typeof reported !== 'number') return []
    const stored = arrivals.filter(
      (candidate) => candidate.node === node && candidate.learnEvent.id < arrival.id,
    )
    const fromClients = stored.filter(({ from }) => from === undefined).length
    return [{ node, operation, requestEventId: arrival.id, reported, stored: stored.length, fromClients }]
  })
}
