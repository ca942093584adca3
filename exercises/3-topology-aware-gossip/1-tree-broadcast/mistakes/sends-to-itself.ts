import { cite, findTreeInfos, type Mistake } from '#checks'

export const sendsToItself: Mistake = {
  slug: 'sends-to-itself',
  title: 'A node is its own neighbor',
  cause:
    'A node lists itself as a neighbor. This often comes from using 2i and 2i + 1 as the children of index i, which makes index 0 its own child, or from giving the root a parent.',
  fix: 'With zero-based indexes, the children of i are 2i + 1 and 2i + 2, and the parent is ⌊(i − 1) / 2⌋. The root has no parent.',
  *evidence(run) {
    for (const { node, neighbors, replyEventId } of findTreeInfos(run))
      if (Array.isArray(neighbors) && neighbors.includes(node))
        yield cite([run.trace.events[replyEventId]], `${node} listed itself as a neighbor.`)
  },
}
