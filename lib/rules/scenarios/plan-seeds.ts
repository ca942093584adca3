import { createRng, type Rng } from '../../simulator/random.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'
import { randInt, times } from './sampling.ts'

/**
 * Plans the runs that a debrief averages over. Each has its own seed, and so its own start times. All rows of a table get
 * the same seeds, because a debrief starts every run from the same RNG state.
 */
export function planSeeds(count: number, plan: (rng: Rng, index: number) => PlanDraft) {
  return times(count, (index) => (rng: Rng) => {
    const seed = randInt(rng, 1, 1_000_000) + index
    return { ...plan(createRng(seed, 'load'), index), seed }
  })
}
