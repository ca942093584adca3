import type { Mistake } from '#checks'
import { detectMissingDeduplication } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const noDedup: Mistake = {
  slug: 'no-dedup',
  title: 'Missing deduplication',
  cause:
    'The node forwards a value every time it arrives, so the value loops forever around any cycle in the network.',
  fix: "Track seen values in a set. Add each new value before you send it or wait for anything. Don't forward duplicates.",
  evidence: (run) => detectMissingDeduplication(run, workload),
}
