import type { MomentAccumulator } from './moment-accumulator.ts'

/** Tracks states exactly while few nodes are informed, then hands them to an accumulator to be approximated. */
export type ExactPhase = {
  /** The probability mass still in this phase. */
  readonly probability: number
  /** This phase's contribution to the expected number of uninformed live nodes. */
  readonly missed: number
  advanceRound(accumulator: MomentAccumulator): void
}

/** With this many informed nodes, mean and variance describe the distribution well. */
const defaultLimit = 1000
const maxUnscaledRounds = 200

/** Lowers the limit for long runs, because the cost of a round is quadratic in it. */
export function scaleLimitForRounds(limit: number, rounds: number): number {
  return rounds <= maxUnscaledRounds ? limit : Math.max(2, Math.floor((limit * maxUnscaledRounds) / rounds))
}

/**
 * The maximum number of informed nodes in the exact phase, chosen to keep the transition matrix under 32 MB and each
 * step well under a second. Returns 0 for very large fanouts, where the approximation holds from the first sender.
 */
export function getExactPhaseLimit(
  fanout: number,
  loss: number,
  rounds = 1,
  limit = scaleLimitForRounds(defaultLimit, rounds),
): number {
  const costLimit = Math.min(10_000 / fanout, 4e6 / fanout ** 2, loss > 0 ? 1e8 / fanout ** 3 : limit)
  return costLimit < 2 ? 0 : Math.floor(Math.min(limit, costLimit))
}
