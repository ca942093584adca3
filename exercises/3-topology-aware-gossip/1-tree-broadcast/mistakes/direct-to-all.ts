import { formatValue, getWritesByValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { findCopies } from '../checks/copies.ts'

export const directToAll: Mistake = {
  slug: 'direct-to-all',
  title: 'The origin sends directly to every node',
  cause:
    'The origin sends the value to all other nodes, and none of them forwards it. Each gets one copy, but the origin effectively has n − 1 neighbors, regardless of what tree_info reports.',
  fix: 'Have each node, including the origin, send a new value only to its tree neighbors. Skip the neighbor that sent it.',
  supersedes: ['star'],
  /** Only origins sent copies, and at least two different origins sent a value to every other node. */
  evidence(run) {
    const { length: nodeCount } = run.trace.plan.nodes
    const writes = getWritesByValue(run, workload)
    const copies = findCopies(run)
    if (nodeCount < minNodes || copies.some(({ key, sent }) => writes.get(key)?.[0]?.node !== sent.event.src))
      return undefined
    const sentToAll = [...writes].filter(
      ([key]) =>
        new Set(copies.filter((copy) => copy.key === key).map(({ sent }) => sent.event.dest)).size ===
        nodeCount - 1,
    )
    const [first, second] = sentToAll.map(([key, [write]]) => ({
      write,
      value: run.index.replicaState.get(key)?.value,
    }))
    const origins = new Set(sentToAll.map(([, [write]]) => write?.node))
    if (first === undefined || second === undefined || origins.size < 2) return undefined
    return `${first.write?.node} sent ${formatValue(first.value)} directly to all ${nodeCount - 1} other nodes, and ${second.write?.node} did the same with ${formatValue(second.value)}. None of the ${pluralize(copies.length, 'copy', 'copies')} in this run was forwarded.`
  },
}

/** In a smaller cluster, every tree has a node that is adjacent to all the others. */
const minNodes = 4
