import type { Mistake } from '#checks'
import { findMergeDecisions, formatDecision, isIncomingOlder } from '../checks/merge-decisions.ts'

/** A few stale overwrites could have another cause. */
const minStaleOverwrites = 5

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    'The node either ignores the timestamps of incoming entries or replaces them with the arrival time. Replicas receive entries in different orders, so each ends up with whichever arrived last.',
  fix: 'Compare the incoming entry with the stored one, and keep the one with the higher ts. On a tie, the higher node ID wins.',
  supersedes: ['stale-overwrites', 'tie-takes-remote', 'updated-counts-all', 'ignores-seen'],
  evidence(run) {
    const decisions = findMergeDecisions(run)
    const stale = decisions.filter(isIncomingOlder)
    const [first] = stale
    if (first === undefined || stale.length < minStaleOverwrites) return undefined
    if (decisions.some(({ isApplied }) => !isApplied)) return undefined
    return `${formatDecision(first)} Every incoming entry replaced the stored one, even if it was older.`
  },
}
