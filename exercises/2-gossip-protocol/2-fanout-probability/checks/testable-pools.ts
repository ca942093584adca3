import type { Run } from '#checks'
import { describeBody } from './fanout-requests.ts'
import { type PooledSimulations, poolSimulations } from './simulations.ts'

/** The significance level for diagnosing a mistake, which can be looser than the one for a verdict. */
export const significanceLevel = 1e-5

/** Pools with a random outcome and enough trials for a statistical test. */
export function findTestablePools(run: Run): PooledSimulations[] {
  return poolSimulations(run).filter(
    ({ params: { nodes, fanout }, trials }) => fanout < nodes - 1 && trials >= 100,
  )
}

export function describePool({ queries }: PooledSimulations): string {
  const [first] = queries
  return first === undefined ? 'the simulation' : describeBody(first.operation.request)
}
