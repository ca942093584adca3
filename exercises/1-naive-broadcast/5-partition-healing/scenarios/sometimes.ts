import {
  activePartitionAt,
  type CoverageGoal,
  findPartitions,
  getWritesByValue,
  lastHealTime,
  type Run,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

/**
 * What makes healing necessary: as the last cut ends, some value acknowledged in it is unknown somewhere. It holds for
 * every program that answers during the cut. That a message ran into the cut is not asked for: a right program cannot
 * avoid it (it learns of the heal in no other way), but how many, and when, is its own affair.
 */
export const diverged: CoverageGoal = {
  name: 'when the last partition heals, the nodes do not all know the same',
  isMet: (run) => unknownAtHeal(run).size > 0,
}

export const bothDiverged: CoverageGoal = {
  name: 'when the last partition heals, each side knows a value that the other lacks',
  isMet: (run) => unknownAtHeal(run).size > 1,
}

/** The nodes that acknowledged a value which some node lacks at the last heal, told apart by what they can reach. */
function unknownAtHeal(run: Run): Set<string> {
  const cuts = findPartitions(run)
  const healedAt = lastHealTime(cuts) ?? 0
  const sides = new Set<string>()
  for (const [key, operations] of getWritesByValue(run, workload)) {
    const write = operations.find(({ reply }) => reply?.body.type === 'broadcast_ok')
    if (write?.reply === undefined || write.reply.at >= healedAt) continue
    const cut = activePartitionAt(cuts, write.reply.at)
    const learned = run.index.replicaState.get(key)?.learned
    const lacking = run.trace.plan.nodes.filter((node) => (learned?.get(node)?.at ?? healedAt) >= healedAt)
    const behind = lacking.filter((node) => cut?.links.has(`${write.node}>${node}`))
    if (behind.length > 0) sides.add(behind.join(' '))
  }
  return sides
}

export const everyNodeWrites: CoverageGoal = {
  name: 'every node takes a write while it cannot reach two of the others',
  isMet(run) {
    const cuts = findPartitions(run)
    return run.trace.plan.nodes.every((node) =>
      [...getWritesByValue(run, workload).values()].flat().some((write) => {
        const cut = write.node === node ? activePartitionAt(cuts, write.invokedAt) : undefined
        return run.trace.plan.nodes.filter((other) => cut?.links.has(`${node}>${other}`)).length >= 2
      }),
    )
  },
}
