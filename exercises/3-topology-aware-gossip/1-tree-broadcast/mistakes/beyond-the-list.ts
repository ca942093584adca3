import { findTreeInfos, formatTime, formatValue, type Mistake } from '#checks'

export const childIndexOutOfBounds: Mistake = {
  slug: 'beyond-the-list',
  title: 'Child index out of bounds',
  explainsCrashes: true,
  cause:
    'The node computes child indexes, such as 2i + 1 and 2i + 2, without a bounds check. For a leaf, those indexes are past the end of the node list.',
  fix: 'Include a child only if its index is less than node.nodeIds.length.',
  supersedes: ['asymmetric-neighbours'],
  evidence(run) {
    const { nodes } = run.trace.plan
    const validIds = new Set<unknown>(nodes)
    const reported = findTreeInfos(run).flatMap(({ neighbors }) =>
      Array.isArray(neighbors) ? neighbors : [],
    )
    const destinations = run.index.serverMessages.map(({ event }) => event.dest)
    // Using n0 is a different bug: assuming that node IDs start at 0.
    if ([...reported, ...destinations].includes('n0')) return undefined
    for (const { node, at, neighbors } of findTreeInfos(run)) {
      const unknownId = Array.isArray(neighbors) ? neighbors.find((id) => !validIds.has(id)) : undefined
      if (unknownId !== undefined)
        return `At ${formatTime(at)}, ${node} listed ${formatValue(unknownId)} as a neighbor, but that node doesn't exist.`
    }
    const misaddressed = run.index.serverMessages.find(({ event }) => !validIds.has(event.dest))
    if (misaddressed === undefined) return undefined
    const { src, dest, at } = misaddressed.event
    return `At ${formatTime(at)}, ${src} sent a message to ${formatValue(dest)}, but that node doesn't exist.`
  },
}
