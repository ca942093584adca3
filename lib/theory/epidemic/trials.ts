import type { Rng } from '../../simulator/random.ts'
import type { EpidemicConfig } from './epidemic.ts'
import { runEpidemic } from './run-epidemic.ts'

/** `delivered` counts the trials that informed every live node. */
export type TrialCounts = { trials: number; delivered: number }

export function addTrials(tally: TrialCounts, trials: number, config: EpidemicConfig, rng: Rng): TrialCounts {
  let delivered = tally.delivered
  for (let trial = 0; trial < trials; trial++) {
    const { informed } = runEpidemic(config, rng)
    if (informed.at(-1) === config.nodes - config.crashed) delivered++
  }
  return { trials: tally.trials + trials, delivered }
}
