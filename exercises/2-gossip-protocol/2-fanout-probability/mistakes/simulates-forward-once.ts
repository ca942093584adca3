import { formatNumber, type Mistake, pluralize } from '#checks'
import { binomialBounds } from '#statistics'
import { computeReachDistribution, solveInfectAndDie, solveInfectForever } from '#theory'
import type { Pool } from '../checks/gossip-simulated.ts'
import { telling, textOf, unlikely } from '../checks/telling-trials.ts'

export const simulatesForwardOnce: Mistake = {
  slug: 'simulates-forward-once',
  title: 'Who has told once tells nobody new',
  cause:
    'A node reaches somebody new only in the round after it was told. Either it stays silent from then on: that is the gossip of task 2.1, and it dies out. Or it goes on telling the peers that it drew first, who know already.',
  fix: 'Let all who are informed when a round begins tell, in every round, and let each draw its peers anew every time.',
  /**
   * The shares are those of gossip in which a node speaks only in the round after it was told. To tell the same peers
   * again in every later round comes to the same.
   */
  evidence(run) {
    const pools = telling(run)
    let sample: Pool | undefined
    for (const pool of pools) {
      const { nodes, fanout, rounds } = pool.question
      const spread = { nodes, fanout, loss: 0, crashed: 0 }
      const once = solveInfectAndDie(spread, rounds, Number.POSITIVE_INFINITY)?.[rounds]?.pAll ?? 0
      // To leave out the node that one was told by, or to count no rounds, gives a little more.
      const atMost = computeReachDistribution({ nodes, fanout, excludesSource: true })[nodes] ?? 0
      if (pool.delivered < binomialBounds(pool.trials, once, unlikely).min) return undefined
      if (pool.delivered > binomialBounds(pool.trials, atMost, unlikely).max) return undefined
      const forever = solveInfectForever(spread, rounds)[rounds]?.pAll ?? 0
      if (pool.delivered < binomialBounds(pool.trials, forever, unlikely).min) sample ??= pool
    }
    if (sample === undefined) return undefined
    const others =
      pools.length === 1 ? '' : `, and so with the ${pools.length - 1} other questions of this run,`
    return `For ${textOf(sample)}, ${formatNumber(sample.delivered)} of all the ${pluralize(sample.trials, 'trial')} thrown delivered to all. That${others} is what comes out when a node tells somebody new only in the round after it was told.`
  },
}
