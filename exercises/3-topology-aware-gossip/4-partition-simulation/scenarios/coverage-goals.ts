import type { CoverageGoal, Run } from '#checks'
import { getBlocklists } from '../checks/blocklist-history.ts'

/** Ensures that the heal requires a two-way merge. Any program that enforces its blocklist meets this goal. */
export const divergedBeforeHeal: CoverageGoal = {
  name: 'when the partition heals, two nodes each have a value that the other is missing',
  isMet(run) {
    const healedAt = findFinalHealTime(run)
    const holderSets = [...run.index.replicaState.values()].map(
      ({ learned }) => new Set([...learned].filter(([, { at }]) => at < healedAt).map(([node]) => node)),
    )
    const isAheadOf = (node: string, other: string) =>
      holderSets.some((nodes) => nodes.has(node) && !nodes.has(other))
    const { nodes } = run.trace.plan
    return nodes.some((node) => nodes.some((other) => isAheadOf(node, other) && isAheadOf(other, node)))
  },
}

/** The time of the first command after the last non-empty blocklist. */
function findFinalHealTime(run: Run): number {
  const commands = getBlocklists(run).commands()
  const lastBlock = commands.findLastIndex(({ blocklist }) => blocklist.length > 0)
  return commands[lastBlock + 1]?.operation.invokedAt ?? 0
}
