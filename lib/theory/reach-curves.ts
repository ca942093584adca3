import { findMinFanout } from './minimum-fanout.ts'

/** pAll of forward-once gossip for fanouts 1, 2, …, and the smallest fanout that achieves `targetProbability`. */
export type ReachCurve = { nodes: number; probabilities: number[]; minFanout: number }

export const targetProbability = 0.99
const clusterSizes = [25, 100, 1000]
const maxFanout = 16

/** Takes about 0.1 s. */
export function computeReachCurves(): ReachCurve[] {
  return clusterSizes.map((nodes) => {
    const goal = {
      nodes,
      crashed: 0,
      loss: 0,
      model: 'once',
      rounds: 'inf',
      target: targetProbability,
    } as const
    const { minFanout, deliveryAt } = findMinFanout(goal)
    const probabilities = Array.from({ length: maxFanout }, (_, index) => deliveryAt(index + 1).reach.pAll)
    return { nodes, probabilities, minFanout: minFanout ?? nodes - 1 }
  })
}
