import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'
import { workload } from '../bounds.ts'

export const neverGossips: Mistake = {
  slug: 'never-gossips',
  title: 'No gossip',
  cause: 'The replica serves clients but never sends its sets to other replicas.',
  fix: 'Start a timer with node.every(200, …) and send both sets to other replicas on each tick.',
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}
