import type { FailureExplanation } from '../explanation/steps.ts'
import type { NetworkView } from '../network/network.ts'
import { createCountChart } from './count.ts'
import { createLevelsChart } from './levels.ts'
import { createMembershipChart } from './membership.ts'
import type { RunChart } from './run-chart.ts'

/** The chart that a run's plan asks for. It's about the first node that the failure names, or else the first that fails. */
export function createRunChart(
  network: NetworkView,
  why: FailureExplanation | undefined,
  about = why?.violation.node,
): RunChart | undefined {
  const { chart, faults, nodes } = network.trace.plan
  const subject = about ?? faults.find((fault) => 'node' in fault)?.node ?? nodes[0] ?? ''
  switch (chart?.kind) {
    case undefined:
      return undefined
    case 'members':
      return createMembershipChart(network, subject, why?.violation.at)
    case 'levels':
      return createLevelsChart(network, subject, chart)
    case 'count':
      return createCountChart(network, chart)
  }
}
