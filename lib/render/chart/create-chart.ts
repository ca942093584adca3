import type { ExplainedFailure } from '../../analysis/propagation/failure.ts'
import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import type { RunChart } from './chart-model.ts'
import { createCountChart } from './count-chart.ts'
import { createLevelsChart } from './levels-chart.ts'
import { createMembershipChart } from './membership-chart.ts'

/**
 * Creates the chart that the plan specifies. It follows the node that is the failure's value (such as a falsely
 * suspected member), else the node blamed for the failure, else the first faulty node.
 */
export function createRunChart(
  network: NetworkView,
  focus: ExplainedFailure | undefined,
  preferredNode = network.trace.plan.nodes.find((node) => node === focus?.check.value) ?? focus?.node,
): RunChart | undefined {
  // A chart begins at time 0, so it has nothing to show of a run that ended during startup.
  if (network.propagation.end < 0) return undefined
  const { chart, faults, nodes } = network.trace.plan
  const subject = preferredNode ?? faults.find((fault) => 'node' in fault)?.node ?? nodes[0] ?? ''
  switch (chart?.kind) {
    case undefined:
      return undefined
    case 'members':
      return createMembershipChart(network, subject, focus)
    case 'levels':
      return createLevelsChart(network, subject, chart)
    case 'count':
      return createCountChart(network, chart)
  }
}
