import { measureTrafficRate, type Run, sum } from '#checks'
import { findGossipRounds } from '#gossip'
import { definePlans, nodeIds, periodicContract, type Rng, randomBroadcasts } from '#scenarios'
import type { PlanDraft } from '#trace'

// The debriefs of 2.3 and 2.4 measure the same runs, so that their figures are comparable.

/** Starts after the convergence deadline of both tasks. */
const idle = { from: 6000, to: 10_000 }

export const idleSetSizes = [10, 100, 1000]

/** Only traffic is measured, so no observer reads the nodes after every event. */
const plan = definePlans({ contract: periodicContract, until: idle.to, caps: { bytes: 64_000_000 } })

/** Three nodes receive `count` values in the first 100 ms, and no requests after that. */
export function buildIdlePlan(rng: Rng, count: number): PlanDraft {
  const nodes = nodeIds(3)
  return plan({ nodes, requests: randomBroadcasts(rng, nodes, { count, from: 0, everyMs: 100 / count }) })
}

/** Bytes per node and second, once the nodes of an idle plan have converged. */
export function measureIdleBytes(run: Run): number {
  return measureTrafficRate(run, idle.from, idle.to).bytes
}

/** An exchange is one peer that a node contacts on a timer. Its bytes include the replies. */
export function measureIdleExchanges(run: Run) {
  const rounds = findGossipRounds(run).filter(
    ({ at, sends }) => at >= idle.from && at < idle.to && run.triggerOf(sends[0]).kind === 'timer',
  )
  const seconds = (idle.to - idle.from) / 1000
  const perSecond = sum(rounds.map(({ peers }) => peers.length)) / run.nodes.length / seconds
  return { perSecond, bytes: perSecond === 0 ? 0 : measureIdleBytes(run) / perSecond }
}
