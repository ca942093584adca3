/** Measured from the last write or the last heal, whichever is later. */
export const convergeWithinMs = 5000

/** Nodes must reply from local state. One that waits for peers during a partition exceeds this limit. */
export const replyWithinMs = 1000
