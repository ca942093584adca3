import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'

export const noGossip: Mistake = {
  slug: 'no-gossip',
  title: 'No replica tells another anything',
  cause:
    'Writes are stored where they come in, and nothing sends them to anybody. No client calls kv_merge for you.',
  fix: 'Send what you hold to a random peer, again and again: node.every(200, …).',
  supersedes: ['merged-not-gossiped', 'sent-once'],
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}

const workload = { write: 'write', field: 'value', read: 'kv_read', list: '' }
