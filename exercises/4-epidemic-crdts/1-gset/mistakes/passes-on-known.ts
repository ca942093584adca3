import type { Mistake } from '#checks'
import { detectMissingDeduplication } from '#mistakes'
import { workload } from '../bounds.ts'

export const missingDeduplication: Mistake = {
  slug: 'passes-on-known',
  title: 'Missing deduplication',
  cause:
    'The replica forwards gossip even when it contains nothing new. Each message triggers several more, flooding the network.',
  fix: "Don't gossip in response to a merge unless it added an element. Alternatively, gossip on a timer.",
  evidence: (run) => (run.trace.end.kind === 'capped' ? detectMissingDeduplication(run, workload) : []),
}
