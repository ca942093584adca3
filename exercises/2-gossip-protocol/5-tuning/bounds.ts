import type { PerformanceLimits, ReplySchemas } from '#checks'
import { broadcastContract, broadcastReplySchemas, periodicContract, periodicReplySchemas } from '#scenarios'
import type { Contract } from '#trace'

// Keep these numbers in sync with task.md.

export const contract: Contract = { ...broadcastContract, ...periodicContract, gossip_stats: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  ...periodicReplySchemas,
  gossip_stats: {
    type: 'gossip_stats_ok',
    fields: {
      broadcasts_received: 'integer',
      gossip_messages_sent: 'integer',
      messages_per_op: 'number',
      unique_messages: 'integer',
    },
  },
}

export const requiredLimits: PerformanceLimits = { name: 'required', perOp: 30, medianMs: 400, maxMs: 600 }
export const goldLimits: PerformanceLimits = { name: 'gold', perOp: 5, medianMs: 400, maxMs: 600 }
/** Shown for comparison but not graded. Trades latency for fewer messages. */
export const relaxedLimits: PerformanceLimits = { name: 'relaxed', perOp: 20, medianMs: 1000, maxMs: 2000 }

/** The convergence deadline, counted from the last heal or the value's ack, whichever is later. */
export const healWithinMs = 5000

/** `fastSettings` must produce at least this many times the traffic of `slowSettings`. */
export const minTrafficFactor = 1.5
export const slowSettings = { fanout: 1, intervalMs: 1000 }
export const fastSettings = { fanout: 5, intervalMs: 100 }
