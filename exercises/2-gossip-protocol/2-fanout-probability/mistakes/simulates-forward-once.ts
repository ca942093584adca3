import { cite, formatNumber, type Mistake, pluralize } from '#checks'
import { binomialBounds } from '#statistics'
import { computeReachDistribution, solveInfectAndDie, solveInfectForever } from '#theory'
import type { PooledSimulations } from '../checks/simulations.ts'
import { describePool, findTestablePools, significanceLevel } from '../checks/testable-pools.ts'

export const simulatesForwardOnce: Mistake = {
  slug: 'simulates-forward-once',
  title: 'Simulated nodes forward only once',
  reasons: ['unlikely-rate', 'impossible-rate'],
  cause:
    'In your simulation, an informed node picks peers once instead of in every round. It then either reuses those peers or stops sending, so the gossip can die out as it does in task 2.1.',
  fix: 'At the start of each round, list the informed nodes. Have each of them pick new random peers.',
  /** The delivery rates match the infect-and-die model instead of infect-forever. */
  *evidence(run) {
    const pools = findTestablePools(run)
    const tooLow: PooledSimulations[] = []
    for (const pool of pools) {
      const { nodes, fanout, rounds } = pool.params
      const model = { nodes, fanout, loss: 0, crashed: 0 }
      const pOnce = solveInfectAndDie(model, rounds, Number.POSITIVE_INFINITY)?.[rounds]?.pAll ?? 0
      // The upper bound allows for programs that exclude the source or ignore the round limit.
      const pOnceMax = computeReachDistribution({ nodes, fanout, excludesSource: true })[nodes] ?? 0
      if (pool.successes < binomialBounds(pool.trials, pOnce, significanceLevel).min) return
      if (pool.successes > binomialBounds(pool.trials, pOnceMax, significanceLevel).max) return
      const pForever = solveInfectForever(model, rounds)[rounds]?.pAll ?? 0
      if (pool.successes < binomialBounds(pool.trials, pForever, significanceLevel).min) tooLow.push(pool)
    }
    // A simulation that never succeeds could have any bug.
    if (pools.every(({ successes }) => successes === 0)) return
    for (const pool of tooLow)
      yield cite(
        [pool.queries[0]?.operation],
        `For ${describePool(pool)}, ${formatNumber(pool.successes)} of ${pluralize(pool.trials, 'trial')} reached every node. All ${pluralize(pools.length, 'parameter set')} matched a model where each node forwards only once.`,
      )
  },
}
