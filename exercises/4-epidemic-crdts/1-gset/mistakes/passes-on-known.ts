import type { Mistake } from '#checks'
import { detectMissingDeduplication } from '#mistakes'
import { workload } from '../bounds.ts'

export const passesOnKnown: Mistake = {
  slug: 'passes-on-known',
  title: 'Every receipt is passed on',
  cause:
    'Whenever gossip comes the replica gossips in turn, whether or not there was anything new in it. Each message makes several, and the network drowns.',
  fix: 'Gossip on a timer, or only when the merge has brought something new.',
  supersedes: ['no-timer'],
  evidence: (run) =>
    run.trace.end.kind === 'capped' ? detectMissingDeduplication(run, workload) : undefined,
}
