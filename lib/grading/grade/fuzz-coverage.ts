import type { Run } from '../../rules/checks/run.ts'
import type { Plan } from '../../simulator/trace/plan.ts'

const faultTests = {
  partition: ({ faults }) => faults.some(({ kind }) => kind === 'partition'),
  crash: ({ faults }) => faults.some(({ kind }) => kind === 'crash' || kind === 'crash-after-sending'),
  pause: ({ faults }) => faults.some(({ kind }) => kind === 'pause'),
  loss: ({ faults, loss }) => Boolean(loss) || faults.some(({ kind }) => kind === 'loss'),
  duplication: ({ duplicate }) => Boolean(duplicate),
  reordering: ({ reorder }) => Boolean(reorder),
  clockSkew: ({ faults, skew }) => skew !== undefined || faults.some(({ kind }) => kind === 'clock-step'),
} satisfies Record<string, (plan: Plan) => boolean>

export type FaultType = keyof typeof faultTests

/** Totals over a number of runs. Times are in simulated ms, and the node counts are 0 before the first run. */
export type FuzzCoverage = {
  runs: number
  minNodes: number
  maxNodes: number
  requests: number
  messages: number
  simulatedMs: number
  longestPartitionMs: number
  /** How many runs included each type of fault. Types that no run included are absent. */
  runsWithFault: { [type in FaultType]?: number }
}

export const emptyCoverage: FuzzCoverage = {
  runs: 0,
  minNodes: 0,
  maxNodes: 0,
  requests: 0,
  messages: 0,
  simulatedMs: 0,
  longestPartitionMs: 0,
  runsWithFault: {},
}

export function addToCoverage(coverage: FuzzCoverage, run: Run): FuzzCoverage {
  const { plan } = run.trace
  const runsWithFault = { ...coverage.runsWithFault }
  for (const type of Object.keys(faultTests) as FaultType[])
    if (faultTests[type](plan)) runsWithFault[type] = (runsWithFault[type] ?? 0) + 1
  const partitionMs = plan.faults.map((fault) => (fault.kind === 'partition' ? fault.to - fault.from : 0))
  return {
    runs: coverage.runs + 1,
    minNodes: Math.min(coverage.minNodes || plan.nodes.length, plan.nodes.length),
    maxNodes: Math.max(coverage.maxNodes, plan.nodes.length),
    requests: coverage.requests + run.index.operations.length,
    messages: coverage.messages + run.index.serverMessages.length,
    simulatedMs: coverage.simulatedMs + run.endsAt,
    longestPartitionMs: Math.max(coverage.longestPartitionMs, ...partitionMs),
    runsWithFault,
  }
}
