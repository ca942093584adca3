import { countLiveNodes, type GossipParams } from '../exact/gossip-params.ts'
import { buildTransitionMatrix } from '../exact/transition-matrix.ts'
import { UninformedDistribution } from '../exact/uninformed-distribution.ts'
import { type ExactPhase, getExactPhaseLimit, scaleLimitForRounds } from './exact-phase.ts'
import type { MomentAccumulator } from './moment-accumulator.ts'

const pruneThreshold = 1e-30
/** Lower than the default limit, because this state space is two-dimensional. */
const maxInformed = 200

/** The Markov chain of infect-and-die.ts, restricted to states with few informed nodes. */
export class InfectAndDiePhase implements ExactPhase {
  probability = 1
  missed: number
  readonly #alive: number
  readonly #limit: number
  /** The lowest possible w (uninformed nodes). Indexes in `#distribution` and `#rows` are relative to it. */
  readonly #from: number
  readonly #distribution: UninformedDistribution
  /** Probabilities indexed by w, then by the number of newly informed nodes. */
  #rows: Map<number, Float64Array>
  /** Totals over the states in which the epidemic has died out. */
  #ended = { probability: 0, missed: 0 }

  constructor(params: GossipParams, rounds: number) {
    const alive = countLiveNodes(params)
    this.#alive = alive
    this.missed = alive - 1
    this.#limit = Math.min(
      alive,
      getExactPhaseLimit(params.fanout, params.loss, rounds, scaleLimitForRounds(maxInformed, rounds)),
    )
    this.#from = Math.max(0, alive - this.#limit * (params.fanout + 1) - 1)
    const maxIndex = alive - 1 - this.#from
    this.#distribution = new UninformedDistribution(
      maxIndex,
      buildTransitionMatrix(params, this.#from, alive - 1),
      pruneThreshold,
    )
    this.#rows = new Map([[maxIndex, Float64Array.of(0, 1)]])
  }

  advanceRound(accumulator: MomentAccumulator): void {
    const distribution = this.#distribution
    const next = new Map<number, Float64Array>()
    for (const [before, row] of this.#rows) {
      for (let senders = row.length - 1; senders > 0; senders--) {
        const probability = row[senders] as number
        if (probability > pruneThreshold) distribution.add(before, probability)
        distribution.applySender()
      }
      accumulator.add(distribution.take(0), this.#from, before)
      for (let w = distribution.low; w <= distribution.high; w++)
        this.#addState(distribution.take(w), w, before, next, accumulator)
      distribution.clear()
    }
    this.#rows = next
    this.probability = this.#ended.probability
    this.missed = this.#ended.missed
    for (const [w, row] of next) {
      const probability = row.reduce((sum, p) => sum + p, 0)
      this.probability += probability
      this.missed += probability * (this.#from + w)
    }
  }

  #addState(
    probability: number,
    w: number,
    before: number,
    next: Map<number, Float64Array>,
    accumulator: MomentAccumulator,
  ) {
    const informed = this.#alive - this.#from - w
    if (w === before) {
      this.#ended.probability += probability
      this.#ended.missed += probability * (this.#from + w)
    } else if (informed > this.#limit) accumulator.add(probability, this.#from + w, before - w)
    else {
      const row = next.get(w) ?? new Float64Array(this.#limit + 1)
      row[before - w] = (row[before - w] as number) + probability
      next.set(w, row)
    }
  }
}
