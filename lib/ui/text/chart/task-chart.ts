import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { FailureExplanation } from '../../models/playback/explanation.ts'
import type { RunChart } from '../../models/playback/run-chart.ts'
import { createCountChart } from './count.ts'
import { createLevelsChart } from './levels.ts'
import { createMembershipChart } from './membership-chart.ts'

/**
 * Creates the chart that the plan specifies. It follows the node that is the failure's value (such as a falsely
 * suspected member), else the node blamed for the failure, else the first faulty node.
 */
export function createRunChart(
  network: NetworkView,
  explanation: FailureExplanation | undefined,
  preferredNode = network.trace.plan.nodes.find((node) => node === explanation?.check.value) ??
    explanation?.violation.node,
): RunChart | undefined {
  const { chart, faults, nodes } = network.trace.plan
  const subject = preferredNode ?? faults.find((fault) => 'node' in fault)?.node ?? nodes[0] ?? ''
  switch (chart?.kind) {
    case undefined:
      return undefined
    case 'members':
      return createMembershipChart(network, subject, explanation?.violation.at)
    case 'levels':
      return createLevelsChart(network, subject, chart)
    case 'count':
      return createCountChart(network, chart)
  }
}
