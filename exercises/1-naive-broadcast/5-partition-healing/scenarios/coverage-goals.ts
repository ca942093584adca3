import {
  activePartitionAt,
  type CoverageGoal,
  findPartitions,
  getWritesByValue,
  lastHealTime,
  type Run,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

/** Confirms that there is something to repair. Any program that stays available during the partition meets it. */
export const mutualDivergenceGoal: CoverageGoal = {
  name: 'each side has a value that the other lacks when the last partition heals',
  isMet: (run) => findStaleGroups(run).size > 1,
}

/** The distinct groups of nodes that were partitioned from an acknowledged write and still lack it at the last heal. */
function findStaleGroups(run: Run): Set<string> {
  const partitions = findPartitions(run)
  const healedAt = lastHealTime(partitions) ?? 0
  const groups = new Set<string>()
  for (const [key, operations] of getWritesByValue(run, workload)) {
    const write = operations.find(({ reply }) => reply?.body.type === 'broadcast_ok')
    if (write?.reply === undefined || write.reply.at >= healedAt) continue
    const partition = activePartitionAt(partitions, write.reply.at)
    const learned = run.index.replicaState.get(key)?.learned
    const stale = run.trace.plan.nodes.filter((node) => (learned?.get(node)?.at ?? healedAt) >= healedAt)
    const unreachable = stale.filter((node) => partition?.links.has(`${write.node}>${node}`))
    if (unreachable.length > 0) groups.add(unreachable.join(' '))
  }
  return groups
}
