import type { Mistake } from '#checks'
import { isOlder, runReferenceModel } from '../checks/isolated-replies.ts'
import { detectMergeRule } from '../checks/merge-rules.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    'The node either ignores the timestamps of incoming entries or replaces them with the arrival time. Replicas receive entries in different orders, so each ends up with whichever arrived last.',
  fix: 'Compare the incoming entry with the stored one, and keep the one with the higher ts. On a tie, the higher node ID wins.',
  /** Without an older entry in the run, only the tie-breaker may be wrong. */
  evidence: (run) =>
    runReferenceModel(run).some(({ merges }) => merges.some(isOlder)) ? detectMergeRule(run, () => true) : [],
}
