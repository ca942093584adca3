import { findMinFanout } from './minimum-fanout.ts'

/**
 * How surely a value reaches all of `nodes` where each forwards it once, to K others: `chances` for K = 1, 2, …, and
 * the least K whose chance is at least `surely`.
 */
export type ReachCurve = { nodes: number; probabilities: number[]; minFanout: number }

export const targetProbability = 0.99
const sizes = [25, 100, 1000]
const mostFanout = 16

/** From the smallest cluster to the largest. About 0.1 s. */
export function computeReachCurves(): ReachCurve[] {
  return sizes.map((nodes) => {
    const question = {
      nodes,
      crashed: 0,
      loss: 0,
      model: 'once',
      rounds: 'inf',
      target: targetProbability,
    } as const
    const { minFanout, deliveryAt } = findMinFanout(question)
    const chances = Array.from({ length: mostFanout }, (_, index) => deliveryAt(index + 1).reach.pAll)
    return { nodes, probabilities: chances, minFanout: minFanout ?? nodes - 1 }
  })
}
