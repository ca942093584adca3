import type { Mistake } from '#checks'
import { findMergeDecisions, formatDecision, isIncomingOlder } from '../checks/merge-decisions.ts'

/** A few stale overwrites could have another cause. */
const minStaleOverwrites = 5

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    'Incoming entries are stored without a comparison, or are stamped with their arrival time. Replicas receive entries in different orders, so each ends up with whichever arrived last.',
  fix: 'Replace the stored entry only if the incoming one wins: the higher ts wins, and the higher node ID breaks ties.',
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
