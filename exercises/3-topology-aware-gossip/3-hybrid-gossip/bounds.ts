import type { ReplySchemas } from '#checks'
import { broadcastContract, broadcastReplySchemas } from '#scenarios'
import type { Contract } from '#trace'
import type { MessageBudget } from './checks/hybrid-cost.ts'

// These limits must match task.md.

export const contract: Contract = {
  ...broadcastContract,
  delivery_info: { value: 'value' },
  hybrid_stats: {},
}

/** `delivery_info` is checked separately, because error 20 is a valid reply to it. */
export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  hybrid_stats: {
    type: 'hybrid_stats_ok',
    fields: { tree_deliveries: 'integer', gossip_deliveries: 'integer', total: 'integer' },
  },
}

/** Link latency. Crossing a 25-node tree takes about one gossip round, so gossip can race the tree. */
export const hopMs = 25

/** The convergence deadline, measured from the last broadcast or heal. */
export const repairMs = 15_000

/** The minimum fraction of first arrivals that must come via the tree in a fault-free run. */
export const treeShare = 0.95

/** The limit on tree messages per value in a fault-free run, as a multiple of n − 1. */
export const treeFactor = 1.5

/** Covers both tree and gossip messages, excluding replies. */
export const messageBudget: MessageBudget = { treeFactor: 1.5, perNode: 2, everyMs: 200 }

/** The payload limit for the gold star, as a multiple of the bytes that the tree alone needs. */
export const payloadFactor = 1.2
