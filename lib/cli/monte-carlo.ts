import { setImmediate } from 'node:timers/promises'
import { wilsonInterval } from '../grading/checks/statistics/wilson-interval.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import { createRng } from '../simulator/random.ts'
import type { EpidemicConfig } from '../theory/epidemic/epidemic.ts'
import { addTrials, type TrialCounts } from '../theory/epidemic/trials.ts'
import type { CliContext } from './context.ts'

/** The share of simulated runs that informed every live node, and the chances that it does not contradict. */
export type MonteCarloResult = TrialCounts & {
  fanout: number
  share: number
  low: number
  high: number
  confidence: number
}

const confidence = 0.99
/** A larger cluster is not simulated here. */
const mostNodes = 1_000_000
/** Nodes visited between two looks at whether somebody has interrupted. */
const stride = 200_000

export async function runMonteCarlo(
  epidemic: EpidemicConfig,
  trials: number,
  seed: number,
  { signal }: CliContext,
): Promise<MonteCarloResult> {
  const { nodes, fanout } = epidemic
  if (nodes > mostNodes) throw new UserError('too-many-nodes', tooManyNodes)
  const random = createRng(seed, 'trials')
  const batch = Math.max(1, Math.floor(stride / nodes))
  let tally: TrialCounts = { trials: 0, delivered: 0 }
  while (tally.trials < trials) {
    tally = addTrials(tally, Math.min(batch, trials - tally.trials), epidemic, random)
    await setImmediate()
    signal.throwIfAborted()
  }
  const { low, high } = wilsonInterval(tally.delivered, trials, 1 - confidence)
  return { ...tally, fanout, share: tally.delivered / trials, low, high, confidence }
}

const tooManyNodes = 'Trials are simulated with up to 1,000,000 nodes; leave --trials out for more.'
