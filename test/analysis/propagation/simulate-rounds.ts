import { assert } from 'vitest'
import { listRounds, predictReach } from '../../../lib/analysis/propagation/gossip-rounds.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

export function simulateRounds(main: unknown, plan: Partial<Plan>) {
  const { trace } = simulateProgram(main as ProgramMain, {
    nodes: nodeIds(16),
    operations: [broadcast(150, 'n3', 1001)],
    startSpreadMs: 100,
    until: 1500,
    ...plan,
  })
  const network = buildNetworkView(trace)
  const [value] = network.propagation.values
  assert(value)
  const reach = predictReach(network, value)?.reach
  return listRounds(network, value).map(({ arrivals }, round) => ({ arrivals, predicted: reach?.[round] }))
}
