/**
 * The fanouts around the number of peers that a node can choose from. The first is the largest that leaves a choice,
 * where a sampler that retries duplicates needs the most draws.
 */
export const listEdgeFanouts = (peerCount: number) => [peerCount - 1, peerCount, peerCount + 1] as const
