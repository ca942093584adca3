import type { Mistake } from '#checks'
import { detectNoRetransmission } from '#mistakes'

export const noRetransmission: Mistake = {
  slug: 'tells-once',
  title: 'No retransmission',
  cause: 'The replica sends each element once, so it never recovers from a partition or a lost message.',
  fix: 'Send the whole set in every round. Duplicates are harmless because union is idempotent.',
  evidence: (run) => detectNoRetransmission(run, { requireDrop: true }),
}
