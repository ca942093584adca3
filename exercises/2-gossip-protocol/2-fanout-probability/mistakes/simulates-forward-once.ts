import { formatNumber, type Mistake, pluralize } from '#checks'
import { binomialBounds } from '#statistics'
import { computeReachDistribution, solveInfectAndDie, solveInfectForever } from '#theory'
import type { PooledSimulations } from '../checks/simulations.ts'
import { describePool, findTestablePools, significanceLevel } from '../checks/testable-pools.ts'

export const simulatesForwardOnce: Mistake = {
  slug: 'simulates-forward-once',
  title: 'Simulated nodes forward only once',
  cause:
    'In your simulation, an informed node picks peers once instead of in every round. It then either reuses those peers or stops sending, so the gossip can die out as it does in task 2.1.',
  fix: 'At the start of each round, list the informed nodes. Have each of them pick new random peers.',
  /** The delivery rates match the infect-and-die model instead of infect-forever. */
  evidence(run) {
    const pools = findTestablePools(run)
    let example: PooledSimulations | undefined
    for (const pool of pools) {
      const { nodes, fanout, rounds } = pool.params
      const model = { nodes, fanout, loss: 0, crashed: 0 }
      const pOnce = solveInfectAndDie(model, rounds, Number.POSITIVE_INFINITY)?.[rounds]?.pAll ?? 0
      // The upper bound allows for programs that exclude the source or ignore the round limit.
      const pOnceMax = computeReachDistribution({ nodes, fanout, excludesSource: true })[nodes] ?? 0
      if (pool.successes < binomialBounds(pool.trials, pOnce, significanceLevel).min) return undefined
      if (pool.successes > binomialBounds(pool.trials, pOnceMax, significanceLevel).max) return undefined
      const pForever = solveInfectForever(model, rounds)[rounds]?.pAll ?? 0
      if (pool.successes < binomialBounds(pool.trials, pForever, significanceLevel).min) example ??= pool
    }
    if (example === undefined) return undefined
    const others =
      pools.length === 1
        ? ''
        : ` So do the results for the other ${pluralize(pools.length - 1, 'parameter set')}.`
    return `For ${describePool(example)}, ${formatNumber(example.successes)} of ${pluralize(example.trials, 'trial')} reached every node. That matches a model where each node forwards only once.${others}`
  },
}
