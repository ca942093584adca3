import { type CoverageGoal, findPartitions, lastHealTime, type Run } from '#checks'
import { createClockReader } from '#trace'
import { Showing } from '../checks/shown-entries.ts'
import { keys } from './story.ts'

export const diverged: CoverageGoal = {
  name: 'when the partition heals, two nodes hold different entries under one key',
  isMet(run: Run) {
    const showing = new Showing(run)
    const healedAt = lastHealTime(findPartitions(run)) ?? 0
    const heal = run.trace.events.find(({ kind, at }) => kind === 'heal' && at === healedAt)
    return keys.some((key) => {
      const held = run.trace.plan.nodes.map((node) => heal && showing.at(node, key, heal))
      return new Set(held).size > 1
    })
  },
}

export const seenAhead: CoverageGoal = {
  name: 'a node whose clock is behind an entry that it shows is asked to write that key',
  isMet(run: Run) {
    const showing = new Showing(run)
    const clock = createClockReader(run.trace)
    return run.index.operations.some(({ node, request, sent }) => {
      const [arrival] = sent.deliveries
      if (request.type !== 'write' || arrival === undefined) return false
      const held = showing.at(node, request.key as string, arrival)
      return held !== undefined && held.at !== node && held.entry.ts > clock(node, arrival) / 1000
    })
  },
}
