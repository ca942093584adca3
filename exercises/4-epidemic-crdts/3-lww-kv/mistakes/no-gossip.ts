import { nobodyForwards, somebodySends } from '../../../../lib/check/mistakes/nobody-forwards.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'

export const noGossip: Mistake = {
  slug: 'no-gossip',
  title: 'No replica tells another anything',
  cause:
    'Writes are stored where they come in, and nothing sends them to anybody. No client calls kv_merge for you.',
  fix: 'Send what you hold to a random peer, again and again: node.every(200, …).',
  instead: ['merged-not-gossiped', 'sent-once'],
  evidence: (run) => nobodyForwards(run, workload),
  isRefutedBy: somebodySends,
}

const workload = { write: 'write', field: 'value', read: 'kv_read', list: '' }
