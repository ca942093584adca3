import type { CoverageGoal } from '#checks'
import { createClockReader, findStoreWrites } from '#trace'
import { storedUpdateAt } from '../checks/updates.ts'
import { keys } from './workload.ts'

export const divergedAtHealGoal: CoverageGoal = {
  name: 'two nodes have different entries for a key when the partition heals',
  isMet(run) {
    const { events, plan } = run.trace
    const heal = events.findLast(({ kind }) => kind === 'heal')
    if (heal === undefined) return false
    return keys.some(
      (key) => new Set(plan.nodes.map((node) => storedUpdateAt(run, node, key, heal.id))).size > 1,
    )
  },
}

export const futureEntryGoal: CoverageGoal = {
  name: 'a node receives a write for a key whose stored timestamp is ahead of its clock',
  isMet(run) {
    const readClock = createClockReader(run.trace)
    return findStoreWrites(run.index, { writeType: 'write', readType: 'kv_read' }).some(
      ({ node, key, received }) => {
        const stored = storedUpdateAt(run, node, key, received.id)
        return (
          stored !== undefined && stored.node !== node && stored.entry.ts > readClock(node, received) / 1000
        )
      },
    )
  },
}
