import type { RetryLimits } from './checks/retry-rate.ts'

// Keep these limits in sync with task.md.

/** The deadline for replying to a client during a partition. */
export const replyWithinMs = 1000

/** The convergence deadline, measured from the last heal or the value's ack, whichever is later. */
export const healWithinMs = 5000

export const retryLimits: RetryLimits = { perValue: 3, withoutValue: 10 }

/** Gold check: messages per node per second during a partition, starting `settleMs` after the last write. */
export const partitionTrafficLimit = { limit: 10, settleMs: 2000 }

/** Gold check: bytes per second after healing, as a fraction of the peak. */
export const healedTrafficLimit = { afterMs: healWithinMs, maxFraction: 0.05 }
