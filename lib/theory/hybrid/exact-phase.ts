import type { MomentAccumulator } from './moment-accumulator.ts'

/** The first rounds exactly, state by state, while few are informed; states that have outgrown it go to `outgrown`. */
export type ExactPhase = {
  /** The chance of still being there. */
  readonly probability: number
  /** Expected live nodes uninformed, times that chance. */
  readonly missed: number
  advanceRound(outgrown: MomentAccumulator): void
}

/** Enough informed for their chances to be described by mean and variance. */
const enough = 1000
/** In more rounds than these there is no time for so many. */
const mostRounds = 200

/** A front of so many, or fewer if it has to last for many rounds: a round takes as long as the square of it. */
export function scaleLimitForRounds(most: number, rounds: number): number {
  return rounds <= mostRounds ? most : Math.max(2, Math.floor((most * mostRounds) / rounds))
}

/**
 * How many may be informed in the exact front, so that its hits fit into 32 MB and neither they (each a sum over K
 * lost messages) nor a round take longer than some tenths of a second. None for a large fanout: then the first sender
 * alone informs so many that mean and variance will do from the beginning.
 */
export function getExactPhaseLimit(
  fanout: number,
  loss: number,
  rounds = 1,
  most = scaleLimitForRounds(enough, rounds),
): number {
  const affordable = Math.min(10_000 / fanout, 4e6 / fanout ** 2, loss > 0 ? 1e8 / fanout ** 3 : most)
  return affordable < 2 ? 0 : Math.floor(Math.min(most, affordable))
}
