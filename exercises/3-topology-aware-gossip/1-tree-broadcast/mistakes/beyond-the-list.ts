import { cite, findTreeInfos, formatValue, type Mistake } from '#checks'

export const childIndexOutOfBounds: Mistake = {
  slug: 'beyond-the-list',
  title: 'Neighbor index out of bounds',
  explainsCrashes: true,
  cause:
    "The node computes its neighbors' indexes without a bounds check. A leaf's children, such as 2i + 1 and 2i + 2, are past the end of the node list, and the root's parent is before its start.",
  fix: 'Include a neighbor only if its index is at least 0 and less than node.nodeIds.length.',
  *evidence(run) {
    const { nodes } = run.trace.plan
    // JSON turns the `undefined` from an out-of-bounds index into null.
    const isOutOfBounds = (id: unknown) =>
      id === null || Number(/^n(\d+)$/.exec(String(id))?.[1]) > nodes.length
    for (const { node, neighbors, replyEventId } of findTreeInfos(run))
      for (const id of Array.isArray(neighbors) ? neighbors.filter(isOutOfBounds) : [])
        yield cite(
          [run.trace.events[replyEventId]],
          `${node} listed ${formatValue(id)} as a neighbor, but that node doesn't exist.`,
        )
    for (const { event } of run.index.serverMessages.filter(({ event }) => isOutOfBounds(event.dest)))
      yield cite([event], `${event.src} sent a message to ${event.dest}, but that node doesn't exist.`)
  },
}
