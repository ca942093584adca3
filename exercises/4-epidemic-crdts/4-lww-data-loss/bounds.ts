/** So long after the last write, or the heal, every node shows what is to remain. */
export const settledWithinMs = 5000

/** A node answers by itself. Whoever waits for others waits longer, or for ever. */
export const answeredWithinMs = 1000
