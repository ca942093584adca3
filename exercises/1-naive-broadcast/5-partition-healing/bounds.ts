// Keep these limits in sync with task.md.

/** The deadline for replying to a client during a partition. */
export const replyWithinMs = 1000

/** The convergence deadline, measured from the last heal or the value's ack, whichever is later. */
export const healWithinMs = 5000

/** Per second, value and blocked link. Above the 18 messages/s that task 1.3 allows, so that its gossip passes. */
export const retryLimit = 20

/** Star: messages per node per second during a partition, starting `settleMs` after the last write. */
export const partitionTrafficLimit = { limit: 10, settleMs: 2000 }
