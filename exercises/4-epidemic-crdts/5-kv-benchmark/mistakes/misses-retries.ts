import type { Mistake } from '#checks'
import { createDistinctSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const missesRetries: Mistake = {
  slug: 'misses-retries',
  title: 'Retries are not counted',
  cause:
    'The node leaves retries out of its message count, so it underreports its traffic on a lossy network.',
  fix: 'Increment the counter inside the retry loop, each time you call node.send or node.rpc.',
  supersedes: ['constant-report'],
  evidence(run) {
    const countFirstAttempts = createDistinctSendCounter(run, ({ dest, body }) =>
      JSON.stringify([dest, { ...body, msg_id: undefined }]),
    )
    return detectMiscount(run, 'total_gossip_msgs', countFirstAttempts, 'omitted retransmissions')
  },
}
