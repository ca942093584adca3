import type { GossipParams } from './gossip-params.ts'
import { buildTransitionMatrix, type TransitionMatrix } from './transition-matrix.ts'

/** A node stops after `maxSends` messages, counting lost ones. It picks new peers each round, so it may repeat one. */
export type SendLimit = { maxSends?: number | undefined }

/** The largest fanout that a node can use in full. */
export function getMaxFanout({ nodes, maxSends = nodes }: { nodes: number } & SendLimit): number {
  return Math.min(nodes - 1, maxSends)
}

/** How many peers a node picks in each of its rounds: [3, 3, 2] for a fanout of 3 and 8 sends. The default is one round. */
export function listBatches({ fanout, maxSends = fanout }: GossipParams & SendLimit): number[] {
  const length = fanout === 0 ? 0 : Math.ceil(maxSends / fanout)
  return Array.from({ length }, (_, round) => Math.min(fanout, maxSends - round * fanout))
}

/** One matrix for each of a node's rounds, the widest first. The fanout must be positive. */
export function buildBatchMatrices(
  params: GossipParams & SendLimit,
  from: number,
  to: number,
): [TransitionMatrix, ...TransitionMatrix[]] {
  const [first = 0, ...rest] = listBatches(params)
  const build = (fanout: number) => buildTransitionMatrix({ ...params, fanout }, from, to)
  const full = build(first)
  return [full, ...rest.map((size) => (size === first ? full : build(size)))]
}
