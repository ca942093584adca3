import { cite, formatValue, getWritesByValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { findCopies } from '../checks/copies.ts'

export const directToAll: Mistake = {
  slug: 'direct-to-all',
  title: 'The origin sends directly to every node',
  cause:
    'The origin sends the value to all other nodes, and none of them forwards it. Each gets one copy, but the origin effectively has n − 1 neighbors, regardless of what tree_info reports.',
  fix: 'Have each node, including the origin, send a new value only to its tree neighbors. Skip the neighbor that sent it.',
  *evidence(run, finding) {
    const { length: nodeCount } = run.trace.plan.nodes
    if (finding?.reason !== 'off-tree-edge' || nodeCount < minNodes) return
    const writes = getWritesByValue(run, workload)
    const copies = findCopies(run)
    if (copies.some(({ key, sent }) => !writes.get(key)?.some(({ node }) => node === sent.event.src))) return
    const sends = copies.filter(({ value }) => value === finding.value).map(({ sent }) => sent.event)
    // A single origin could be the hub of a star.
    const origins = new Set(copies.map(({ sent }) => sent.event.src))
    if (origins.size < 2 || new Set(sends.map(({ dest }) => dest)).size < nodeCount - 1) return
    yield cite(
      sends,
      `${sends[0]?.src} sent ${formatValue(finding.value)} directly to all ${nodeCount - 1} other nodes. No node in this run forwarded a copy.`,
    )
  },
}

/** In a smaller cluster, every tree has a node that is adjacent to all the others. */
const minNodes = 4
