import type { MessageBudget } from './checks/hybrid-cost.ts'

// These limits must match task.md.

/** When clients start. */
export const startAt = 1000

/** In a fault-free run, the first value spreads alone until this time, so that a program can prune its tree. */
export const warmUpEndsAt = startAt + 1000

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

/** The payload limit for the star, as a multiple of the bytes that the tree alone needs. */
export const payloadFactor = 1.2
