import type { Mistake } from '#checks'
import { detectNoRetransmission } from '#mistakes'

export const tellsOnce: Mistake = {
  slug: 'tells-once',
  title: 'Each element is told once',
  cause:
    'After an element was sent the replica takes it for told. What was sent into a partition or was lost on the way is not sent again.',
  fix: 'Send the whole set in every round. Telling somebody what he knows does no harm: a union is idempotent.',
  supersedes: ['no-timer'],
  evidence: (run) => detectNoRetransmission(run, { requireDrop: true }),
}
