import type { ReplySchemas } from '#checks'
import type { Contract } from '#trace'

export const contract: Contract = { suspicion: { threshold: 'number', 'model?': 'string' } }

export const replySchemas: ReplySchemas = {
  suspicion: { type: 'suspicion_ok', fields: { phi: 'object', suspects: 'strings' } },
}

export const thresholds = [1, 3, 8]

/** The sample window for gaps between heartbeats. φ is 0 until there are `minGaps` samples. */
export const minGaps = 5
export const maxGaps = 20

/** The allowed error in φ. The absolute tolerance permits rounding to two decimals. */
export const tolerance = { relative: 0.02, absolute: 0.011 }

/** The tolerance is wider because the common logistic approximation is off by 16% at φ = 8. */
export const normalModel = { tolerance: { relative: 0.2, absolute: 0.05 }, maxPhi: 8, minDeviationMs: 100 }

/** With eight nodes, an entry updates about every 2.3 s if nodes gossip whole tables, and every 7 s if they don't. */
export const maxUpdateIntervalMs = 4000
