import { setImmediate } from 'node:timers/promises'
import { UserError } from '../common/user-error.ts'
import { createRng } from '../simulator/random.ts'
import type { EpidemicConfig } from '../theory/epidemic.ts'
import { addTrials, type TrialCounts } from '../theory/epidemic.ts'
import { wilsonInterval } from '../theory/statistics/wilson-interval.ts'

/** `share` is the fraction of runs that informed every live node. `low` and `high` are its Wilson interval. */
export type MonteCarloResult = TrialCounts & {
  fanout: number
  share: number
  low: number
  high: number
  confidence: number
}

const confidence = 0.99
const maxNodes = 1_000_000
/** The amount of work between checks of the abort signal. */
const nodesPerBatch = 200_000

export async function runMonteCarlo(
  epidemic: EpidemicConfig,
  trials: number,
  seed: number,
  signal: AbortSignal,
): Promise<MonteCarloResult> {
  const { nodes, fanout } = epidemic
  if (nodes > maxNodes) throw new UserError('too-many-nodes', '--trials supports up to 1,000,000 nodes.')
  const rng = createRng(seed, 'trials')
  const batchSize = Math.max(1, Math.floor(nodesPerBatch / nodes))
  let counts: TrialCounts = { trials: 0, delivered: 0 }
  while (counts.trials < trials) {
    counts = addTrials(counts, Math.min(batchSize, trials - counts.trials), epidemic, rng)
    await setImmediate()
    signal.throwIfAborted()
  }
  const { low, high } = wilsonInterval(counts.delivered, trials, 1 - confidence)
  return { ...counts, fanout, share: counts.delivered / trials, low, high, confidence }
}
