import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'
import { workload } from '../bounds.ts'

export const neverGossips: Mistake = {
  slug: 'never-gossips',
  title: 'Elements stay where they came in',
  cause: 'The replica keeps elements and answers clients, but tells no other replica anything.',
  fix: 'Set a timer when the program starts, node.every(200, …), and send your set to other replicas each time.',
  supersedes: ['no-timer', 'tells-once'],
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}
