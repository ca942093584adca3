import type { PerformanceLimits, ReplySchemas } from '#checks'
import { broadcastContract, broadcastReplySchemas, periodicContract, periodicReplySchemas } from '#scenarios'
import type { Contract } from '#trace'

// The numbers that the task text promises.

export const contract: Contract = { ...broadcastContract, ...periodicContract, gossip_stats: {} }

export const answers: ReplySchemas = {
  ...broadcastReplySchemas,
  ...periodicReplySchemas,
  gossip_stats: {
    type: 'gossip_stats_ok',
    fields: ['broadcasts_received', 'gossip_messages_sent', 'messages_per_op', 'unique_messages'],
  },
}

export const required: PerformanceLimits = { name: 'required', perOp: 30, medianMs: 400, maxMs: 600 }
export const gold: PerformanceLimits = { name: 'gold', perOp: 5, medianMs: 400, maxMs: 600 }
/** Not asked for: a halfway house for who counts messages first. */
export const relaxed: PerformanceLimits = { name: 'relaxed', perOp: 20, medianMs: 1000, maxMs: 2000 }

/** After the last heal, or its acknowledgement if that is later, a value is everywhere within this time. */
export const healWithinMs = 5000

/** How much more traffic the faster of the two settings makes. */
export const knobFactor = 1.5
export const slow = { fanout: 1, intervalMs: 1000 }
export const fast = { fanout: 5, intervalMs: 100 }
