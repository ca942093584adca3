import {
  broadcastRequest,
  type ClientRequest,
  type CoverageGoal,
  nodeIds,
  type Rng,
  randomDistinctValues,
  replicaLossRate,
  type Scenario,
  toShuffled,
} from '#scenarios'
import type { Fault } from '#trace'

export const messageLossGoal: CoverageGoal = {
  name: 'a message between nodes is lost',
  isMet: (run) => run.events('drop').some(({ reason }) => reason === 'loss'),
}

export const divergenceGoal: CoverageGoal = {
  name: 'when the partition heals, two nodes each have a value that the other lacks',
  isMet(run) {
    const healedAt = run.healedAt ?? 0
    const missingNodesPerValue = [...run.index.replicaState.values()].map(({ learned }) =>
      run.nodes.filter((node) => (learned.get(node)?.at ?? healedAt) >= healedAt).join(' '),
    )
    return new Set(missingNodesPerValue.filter((nodes) => nodes !== '')).size > 1
  },
}

type SecondRestartSetup = { nodes: string[]; requests: ClientRequest[]; faults: Fault[]; readAt: number }

/**
 * Both restarts look the same to the peer, which exposes a program that takes the second for a duplicate. There is only
 * one peer, so no other can make the repair. The final reads come just over `catchUpMs` after the second restart.
 */
export function secondRestartScenario(
  catchUpMs: number,
  buildPlan: (setup: SecondRestartSetup, rng: Rng) => ReturnType<Scenario['plan']>,
): Scenario {
  return {
    name: 'second-restart',
    title: 'Two nodes converge. Then one restarts twice, with no write in between.',
    plan(rng) {
      const nodes = nodeIds(2)
      const [node = '', origin = ''] = toShuffled(rng, nodes)
      const requests = randomDistinctValues(rng, 2).map((value, index) =>
        broadcastRequest(1100 + 600 * index, origin, value),
      )
      // A node can't know what it sent before it crashed, so it stays down for a whole window of 1.3's rate limit.
      const downMs = 1000
      const first = 2050 + catchUpMs
      const second = first + downMs + catchUpMs + 100
      const faults = [first, second].map((at): Fault => ({ kind: 'crash', node, at, restartAt: at + downMs }))
      return buildPlan({ nodes, requests, faults, readAt: second + downMs + catchUpMs + 100 }, rng)
    },
  }
}

export const lossyNetwork = { loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 }
