import { findTreeInfos, formatTime, formatValue, type Mistake } from '#checks'

export const beyondTheList: Mistake = {
  slug: 'beyond-the-list',
  title: 'Nodes reckon with neighbours that do not exist',
  explainsCrashes: true,
  cause:
    'The places of the children are calculated (2i + 1 and 2i + 2, say), and for the last nodes they lie beyond the end of the list. Nobody looks whether there is such a node.',
  fix: 'Take a child only if its place is smaller than node.nodeIds.length.',
  supersedes: ['asymmetric-neighbours'],
  /** A node names or writes to nodes that do not exist, and are not n0, which is what who counts from 0 takes for the first. */
  evidence(run) {
    const { nodes } = run.trace.plan
    const known = new Set<unknown>(nodes)
    const named = findTreeInfos(run).flatMap(({ neighbors }) => (Array.isArray(neighbors) ? neighbors : []))
    const written = run.index.serverMessages.map(({ event }) => event.dest)
    if ([...named, ...written].includes('n0')) return undefined
    for (const { node, at, neighbors } of findTreeInfos(run)) {
      const stranger = Array.isArray(neighbors) ? neighbors.find((id) => !known.has(id)) : undefined
      if (stranger !== undefined)
        return `At ${formatTime(at)} ${node} named ${formatValue(stranger)} as its neighbour, ${nobody}`
    }
    const lost = run.index.serverMessages.find(({ event }) => !known.has(event.dest))
    if (lost === undefined) return undefined
    const { src, dest, at } = lost.event
    return `At ${formatTime(at)} ${src} sent a message to ${formatValue(dest)}, ${nobody}`
  },
}

const nobody = 'and the network has no node of that name.'
