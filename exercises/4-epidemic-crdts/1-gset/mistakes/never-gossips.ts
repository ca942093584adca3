import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'
import { workload } from '../bounds.ts'

export const neverGossips: Mistake = {
  slug: 'never-gossips',
  title: 'No gossip',
  cause: 'The replica serves clients but never sends its elements to other replicas.',
  fix: 'Start a timer that fires every 200 ms, and send your set to other replicas on each tick.',
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}
