import type { ReplySchemas } from '#checks'
import { broadcastContract, broadcastReplySchemas } from '#scenarios'
import type { Contract } from '#trace'

export const contract: Contract = { ...broadcastContract, tree_info: {}, check_acks: {}, failure_stats: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  tree_info: { type: 'tree_info_ok', fields: ['neighbors', 'message_count'] },
  check_acks: { type: 'check_acks_ok', fields: ['pending', 'timed_out', 'direct_sent'] },
  failure_stats: { type: 'failure_stats_ok', fields: ['total_failures', 'direct_deliveries'] },
}

// These limits must match task.md.

export const maxNeighbors = 8

/** Nodes must have built the tree by this time. Broadcasts start afterward. */
export const treeReadyAt = 1000

/** How often each live node receives `check_acks`. */
export const pollIntervalMs = 500

/** The time a value has to reach every live node, measured from its broadcast or from a later failure. */
export const deliveryDeadlineMs = 2000
