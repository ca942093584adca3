import { countLiveNodes, type GossipParams } from '../exact/gossip-params.ts'
import { buildTransitionMatrix } from '../exact/transition-matrix.ts'
import { UninformedDistribution } from '../exact/uninformed-distribution.ts'
import { type ExactPhase, getExactPhaseLimit } from './exact-phase.ts'
import type { MomentAccumulator } from './moment-accumulator.ts'

const pruneThreshold = 1e-30

/** The Markov chain of infect-forever.ts, restricted to states with few informed nodes. */
export class InfectForeverPhase implements ExactPhase {
  readonly #alive: number
  readonly #limit: number
  /** The lowest possible w (uninformed nodes). Indexes in both distributions are relative to it. */
  readonly #from: number
  #current: UninformedDistribution
  #next: UninformedDistribution

  constructor(params: GossipParams, rounds: number) {
    this.#alive = countLiveNodes(params)
    this.#limit = Math.min(this.#alive, getExactPhaseLimit(params.fanout, params.loss, rounds))
    this.#from = Math.max(0, this.#alive - this.#limit * (params.fanout + 1) - 1)
    const maxUninformed = this.#alive - 1
    const matrix = buildTransitionMatrix(params, this.#from, maxUninformed)
    this.#current = new UninformedDistribution(maxUninformed - this.#from, matrix, pruneThreshold)
    this.#next = new UninformedDistribution(maxUninformed - this.#from, matrix, pruneThreshold)
    this.#current.add(maxUninformed - this.#from, 1)
  }

  get probability(): number {
    const { probabilities, low, high } = this.#current
    return probabilities.subarray(low, high + 1).reduce((sum, p) => sum + p, 0)
  }

  get missed(): number {
    const { probabilities, low, high } = this.#current
    return probabilities
      .subarray(low, high + 1)
      .reduce((sum, p, index) => sum + p * (this.#from + low + index), 0)
  }

  advanceRound(accumulator: MomentAccumulator): void {
    const current = this.#current
    const next = this.#next
    const offset = this.#alive - this.#from
    for (let senders = offset - current.low; senders > 0; senders--) {
      const w = offset - senders
      if (w <= current.high) next.add(w, current.take(w))
      next.applySender()
    }
    current.clear()
    // Hand off the states that have more informed nodes than the limit.
    const minExactIndex = offset - this.#limit
    accumulator.add(next.take(0), this.#from, offset)
    for (let w = next.low; w < minExactIndex && w <= next.high; w++) {
      accumulator.add(next.take(w), this.#from + w, offset - w)
    }
    next.low = Math.max(next.low, minExactIndex)
    next.trim()
    this.#current = next
    this.#next = current
  }
}
