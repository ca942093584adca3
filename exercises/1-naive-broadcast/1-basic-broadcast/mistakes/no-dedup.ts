import type { Mistake } from '#checks'
import { detectMissingDeduplication } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const noDedup: Mistake = {
  slug: 'no-dedup',
  title: 'Every receipt is passed on',
  cause:
    'The node passes a value on each time it arrives, known or not. Wherever the network has a cycle the value comes back and sets off again.',
  fix: 'Keep what was seen in a Set, put a value in it before anything that waits, and pass it on only when it was new.',
  evidence: (run) => detectMissingDeduplication(run, workload),
}
