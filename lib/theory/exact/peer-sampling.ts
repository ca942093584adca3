import { countLiveNodes, type GossipParams } from './gossip-params.ts'
import { iterateRounds } from './infect-forever.ts'
import { buildTransitionMatrix } from './transition-matrix.ts'

/** `distinct`: a sender samples without replacement. `includesSelf`: it can pick itself. */
export type PeerSampling = { distinct: boolean; includesSelf: boolean }

/**
 * The exact pAll when every informed node sends in every round. Sampling with replacement is modeled as repeated
 * picks with a fanout of 1, and self-selection as one extra peer that is already informed.
 */
export function computeReachWithSampling(
  params: GossipParams,
  rounds: number,
  { distinct, includesSelf }: PeerSampling,
): number {
  const alive = countLiveNodes(params)
  if (alive === 1) return 1
  const nodes = includesSelf ? params.nodes + 1 : params.nodes
  const [fanout, picks] = distinct ? [params.fanout, 1] : [1, params.fanout]
  const matrix = buildTransitionMatrix({ ...params, nodes, fanout }, 0, alive - 1)
  return iterateRounds(alive, { matrix, picks }, rounds)?.at(-1)?.pAll ?? 0
}
