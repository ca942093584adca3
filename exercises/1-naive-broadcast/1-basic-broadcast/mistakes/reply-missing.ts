import type { Mistake } from '#checks'
import { detectMissingReply } from '#mistakes'
import { broadcastReplySchemas } from '#scenarios'

export const replyMissing: Mistake = {
  slug: 'reply-missing',
  title: 'Missing reply',
  cause:
    'The node handles a request without replying, or never finishes handling it, so the client times out.',
  fix: 'Reply to every request: "broadcast_ok" to "broadcast", "topology_ok" to "topology", and "read_ok" with "messages" to "read".',
  evidence: (run) => detectMissingReply(run, Object.keys(broadcastReplySchemas)),
}
