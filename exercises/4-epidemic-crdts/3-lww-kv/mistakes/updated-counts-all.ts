import { formatValue, type Mistake } from '#checks'
import { findMergeDecisions, formatDecision, isIncomingOlder } from '../checks/merge-decisions.ts'
import { getMergeEntries } from '../checks/updates.ts'

export const updatedCountsAll: Mistake = {
  slug: 'updated-counts-all',
  title: '"updated" counts every entry',
  cause: '"updated" counts the entries in the request instead of the keys that changed.',
  fix: 'Have the merge function return true when it stores an entry. Count the calls that return true.',
  evidence(run) {
    const merges = run.index.operations.filter(({ reply }) => reply?.body.type === 'kv_merge_ok')
    if (merges.some(({ request, reply }) => reply?.body.updated !== getMergeEntries(request).length))
      return undefined
    // Require a strictly older entry, because miscounting only ties is a different bug.
    const rejected = findMergeDecisions(run).find(
      (decision) => isIncomingOlder(decision) && !decision.isApplied,
    )
    if (rejected === undefined) return undefined
    return `${formatDecision(rejected)} It still replied with updated: ${formatValue(rejected.update.operation.reply?.body.updated)}. In every reply, "updated" was the number of entries in the request.`
  },
}
