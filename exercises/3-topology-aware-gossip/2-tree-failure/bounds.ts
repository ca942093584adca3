import type { ReplySchemas } from '#checks'
import { broadcastContract, broadcastReplySchemas } from '#scenarios'
import type { Contract } from '#trace'

export const contract: Contract = { ...broadcastContract, tree_info: {}, check_acks: {}, failure_stats: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  tree_info: { type: 'tree_info_ok', fields: { neighbors: 'strings', message_count: 'integer' } },
  check_acks: {
    type: 'check_acks_ok',
    fields: { pending: 'integer', timed_out: 'integer', direct_sent: 'integer' },
  },
  failure_stats: {
    type: 'failure_stats_ok',
    fields: { total_failures: 'integer', direct_deliveries: 'integer' },
  },
}

// These limits must match task.md.

export const maxNeighbors = 8

/** Nodes must have built the tree by this time. Broadcasts start afterward. */
export const treeReadyAt = 1000

/** How often each live node receives `check_acks`. */
export const pollIntervalMs = 500

/** The time a value has to reach every live node, measured from its broadcast or from a later failure. */
export const deliveryDeadlineMs = 2000
