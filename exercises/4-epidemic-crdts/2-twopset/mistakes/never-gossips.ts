import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'
import { workload } from '../bounds.ts'

export const neverGossips: Mistake = {
  slug: 'never-gossips',
  title: 'Updates stay where they came in',
  cause: 'The replica keeps its sets and answers clients, but tells no other replica anything.',
  fix: 'Set a timer when the program starts, node.every(200, …), and send both sets to other replicas each time.',
  supersedes: ['no-timer'],
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}
