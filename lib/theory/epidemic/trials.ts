import type { Rng } from '../../simulator/random.ts'
import type { EpidemicConfig } from './epidemic.ts'
import { runEpidemic } from './run-epidemic.ts'

/** How many of so many runs informed every live node. */
export type TrialCounts = { trials: number; delivered: number }

/** Adds `trials` runs to a tally. */
export function addTrials(
  tally: TrialCounts,
  trials: number,
  epidemic: EpidemicConfig,
  random: Rng,
): TrialCounts {
  let delivered = tally.delivered
  for (let trial = 0; trial < trials; trial++) {
    const { informed } = runEpidemic(epidemic, random)
    if (informed.at(-1) === epidemic.nodes - epidemic.crashed) delivered++
  }
  return { trials: tally.trials + trials, delivered }
}
