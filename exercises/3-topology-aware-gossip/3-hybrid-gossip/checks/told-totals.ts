import { findFirstArrivals, type Run } from '#checks'

export type Told = { node: string; at: number; askedId: number; said: number; known: number; own: number }

export function toldIn(run: Run): Told[] {
  const arrivals = [...findFirstArrivals(run).values()]
  return run.index.operations.flatMap(({ request, reply, node, sent }): Told[] => {
    const [arrival] = sent.deliveries
    const said = reply?.body.total
    if (request.type !== 'hybrid_stats' || arrival === undefined || typeof said !== 'number') return []
    const known = arrivals.filter((one) => one.node === node && one.learnEvent.id < arrival.id)
    const own = known.filter(({ from }) => from === undefined).length
    return [{ node, at: arrival.at, askedId: arrival.id, said, known: known.length, own }]
  })
}
