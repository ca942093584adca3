import type { Mistake } from '#checks'
import { detectMissingReply } from '#mistakes'
import { broadcastReplySchemas as answers } from '#scenarios'

export const replyMissing: Mistake = {
  slug: 'reply-missing',
  title: 'A request goes unanswered',
  cause: 'A handler gives no answer, or never gets that far, so the client waits until it gives up.',
  fix: "Answer every request (with node.on, by returning the answer): { type: 'broadcast_ok' } from broadcast, { type: 'topology_ok' } from topology, the list from read.",
  evidence: (run) => detectMissingReply(run, Object.keys(answers)),
}
