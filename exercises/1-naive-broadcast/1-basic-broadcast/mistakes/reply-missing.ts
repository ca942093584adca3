import type { Mistake } from '#checks'
import { detectMissingReply } from '#mistakes'
import { broadcastReplySchemas } from '#scenarios'

export const replyMissing: Mistake = {
  slug: 'reply-missing',
  title: 'Missing reply',
  cause: 'A handler returns nothing or never finishes, so the client times out.',
  fix: "Reply to every request. If you use node.on, return { type: 'broadcast_ok' }, { type: 'topology_ok' } or { type: 'read_ok', messages }.",
  evidence: (run) => detectMissingReply(run, Object.keys(broadcastReplySchemas)),
}
