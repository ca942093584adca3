import type { Network } from '../network/network.ts'
import type { Why } from '../why/steps.ts'
import { countChart } from './count.ts'
import { levelsChart } from './levels.ts'
import { membersChart } from './members.ts'
import type { RunChart } from './run-chart.ts'

/** The chart that a run's plan asks for. It's about the first node that the failure names, or else the first that fails. */
export function chartOf(
  network: Network,
  why: Why | undefined,
  about = why?.break.node,
): RunChart | undefined {
  const { chart, faults, nodes } = network.trace.plan
  const subject = about ?? faults.find((fault) => 'node' in fault)?.node ?? nodes[0] ?? ''
  switch (chart?.kind) {
    case undefined:
      return undefined
    case 'members':
      return membersChart(network, subject, why?.break.at)
    case 'levels':
      return levelsChart(network, subject, chart)
    case 'count':
      return countChart(network, chart)
  }
}
