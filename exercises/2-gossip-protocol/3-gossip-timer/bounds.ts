import type { GossipSettings, ReplySchemas } from '#checks'
import { periodicContract, periodicReplySchemas } from '#scenarios'
import { solveInfectForever } from '#theory'
import type { Contract } from '#trace'
import { tolerance } from './checks/round-interval.ts'

export const defaults: GossipSettings = { fanout: 2, intervalMs: 200 }

/** The message loss rate in the lossy scenarios. */
export const loss = 0.3

/** The deadline in generated runs, after the last fault. It's well above `getDeadlineMs` for their cluster sizes. */
export const recoveryMs = 5000

const maxLatencyMs = 20

export const contract: Contract = {
  ...periodicContract,
  gossip_round: {},
  gossip_sync: { messages: 'values' },
}

export const replySchemas: ReplySchemas = {
  ...periodicReplySchemas,
  gossip_round: { type: 'gossip_round_ok', fields: { peers_contacted: 'integer', messages_sent: 'integer' } },
}

/** The probability that a correct program delivers a value late. Over about 50 values, the total stays below 10⁻⁶. */
const errorRate = 1e-9

/**
 * The time a correct program needs to deliver a value to every node. Within 1.1 intervals plus the latency, every
 * informed node completes a round, so the synchronous push model gives an upper bound on the number of such periods.
 * With `active: 1`, a single node must first pull the values from every peer and then push them to every peer.
 */
export function getDeadlineMs(
  cluster: { nodes: number; loss: number } | { nodes: number; active: 1 },
): number {
  const roundMs = defaults.intervalMs * (1 + tolerance) + maxLatencyMs
  const rounds =
    'active' in cluster
      ? 2 * roundsToContactAllPeers(cluster.nodes)
      : roundsToConverge(cluster.nodes, cluster.loss, errorRate)
  return Math.ceil(rounds * roundMs)
}

/** The number of rounds after which some node lacks a value with probability at most `miss`. */
export function roundsToConverge(nodes: number, loss: number, miss: number): number {
  const fanout = Math.min(defaults.fanout, nodes - 1)
  for (let maxRounds = 16; ; maxRounds *= 2) {
    const rounds = solveInfectForever({ nodes, fanout, loss, crashed: 0 }, maxRounds).findIndex(
      ({ pMiss }) => pMiss <= miss,
    )
    if (rounds >= 0) return rounds
  }
}

/** A node misses a given peer for r rounds with probability (1 − K/(N−1))^r. This takes the union bound over peers. */
function roundsToContactAllPeers(nodes: number): number {
  const missOnce = 1 - defaults.fanout / (nodes - 1)
  return Math.ceil(Math.log(errorRate / (nodes - 1)) / Math.log(missOnce))
}
