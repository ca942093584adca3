import { mean } from '../../common/collections.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { ComparisonMetric } from './comparison.ts'

/**
 * The metrics of Demers et al. (1987), for a run in which a client gives one node a rumor during cycle 0, and nodes pass
 * it on in `rumor` messages. The delays cover the nodes that got the rumor from a peer.
 */
export function createRumorMetrics(nodeCount: number, cycleMs: number): ComparisonMetric[] {
  const listDelays = (run: Run) => listArrivalTimes(run).map((at) => Math.floor(at / cycleMs))
  return [
    {
      id: 'residue',
      heading: 'residue',
      unit: 'count',
      population: nodeCount,
      measure: (run) => (nodeCount - 1 - listArrivalTimes(run).length) / nodeCount,
    },
    {
      id: 'traffic',
      heading: 'traffic',
      unit: 'count',
      measure: (run) => listRumors(run).length / nodeCount,
    },
    {
      id: 'meanDelay',
      heading: 't_ave',
      unit: 'count',
      measure(run) {
        const delays = listDelays(run)
        return delays.length === 0 ? 0 : mean(delays)
      },
    },
    { id: 'maxDelay', heading: 't_last', unit: 'count', measure: (run) => Math.max(0, ...listDelays(run)) },
  ]
}

const listRumors = memoizePerRun((run) => run.messages({ type: 'rumor' }))

/** When each node but the origin first received the rumor. */
const listArrivalTimes = memoizePerRun((run) => {
  const origin = run.plan.operations[0]?.node
  const arrivals = new Map<string, number>()
  for (const { dest, at } of listRumors(run).flatMap(({ deliveries }) => deliveries))
    if (dest !== origin) arrivals.set(dest, Math.min(at, arrivals.get(dest) ?? at))
  return [...arrivals.values()]
})
