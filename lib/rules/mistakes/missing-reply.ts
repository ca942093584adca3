import { formatTime, formatType } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import { couldReply, findLateReply } from '../checks/requests/replies.ts'
import type { Mistake } from './mistake.ts'

export const missingReply: Mistake = {
  slug: 'missing-reply',
  title: 'Missing reply',
  cause:
    'The node handles a request without replying, or never finishes handling it, so the client times out.',
  fix: 'Reply to every request, even a repeated one. Check that each path returns the reply, or in Go calls Reply.',
  exampleTask: '0.1',
  /** Detects a documented request that was delivered but never got a reply. */
  *evidence(run) {
    const { end } = run.trace
    for (const operation of run.index.operations) {
      const { request, sent, reply, client, node, invokedAt } = operation
      if (!(request.type in run.plan.contract) || reply !== undefined || sent.drops.length > 0) continue
      if (!couldReply(run, operation) || findLateReply(operation) !== undefined) continue
      if (operation.unmatchedReply !== undefined) continue
      if (end.kind === 'capped' && end.at < invokedAt + 1000) continue
      yield cite(
        [operation],
        `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}, and ${node} never replied.`,
      )
    }
  },
}
