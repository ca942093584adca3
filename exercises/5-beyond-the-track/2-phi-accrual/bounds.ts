import type { ReplySchemas } from '#checks'
import type { Contract } from '#trace'

export const contract: Contract = { suspicion: { threshold: 'number', 'model?': 'string' } }

export const answers: ReplySchemas = { suspicion: { type: 'suspicion_ok', fields: ['phi', 'suspects'] } }

export const thresholds = [1, 3, 8]

export const fewestGaps = 5
export const mostGaps = 20

/** How far φ may be off: by this share, or by this amount, which allows for rounding to two decimals. */
export const tolerance = { share: 0.02, amount: 0.011 }

/** The usual logistic approximation is 16 % off at 8. */
export const normalModel = { tolerance: { share: 0.2, amount: 0.05 }, upTo: 8, leastDeviationMs: 100 }

/** Whole tables bring news about every 2.3 s among eight nodes; a node's own entry alone, every 7 s. */
export const newsEveryMs = 4000
