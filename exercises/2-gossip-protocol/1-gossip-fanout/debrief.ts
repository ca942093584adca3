import { type DebriefSpec, format, type Run, sum } from '#checks'
import { computeReachDistribution } from '#theory'
import { measureCoverage } from './checks.ts'
import { planCoverage } from './scenarios.ts'

const [fanouts, values] = [[2, 3, 5], 100]

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const runs = await Promise.all(fanouts.map((fanout) => run((rng) => planCoverage(rng, values, fanout))))
    const rows = runs.map(summarize)
    const { fanout, nodes, meanReach, complete } = rows[0] as (typeof rows)[number]
    return {
      summary: `Each row broadcasts the same ${values} values to ${nodes} nodes, with no faults. With K = ${fanout}, your gossip reached ${format.metric(meanReach)} nodes on average, and all of them in ${format.percent(complete)} of broadcasts. Forwarding once isn't reliable.`,
      table: {
        columns: [
          { heading: 'K' },
          { heading: 'forwards/value' },
          { heading: 'nodes reached, mean' },
          { heading: 'reached all', unit: 'fraction' },
          { heading: 'in theory', unit: 'fraction' },
        ],
        rows: rows.map((row) => [row.fanout, row.messages, row.meanReach, row.complete, row.expected]),
      },
      limitation:
        'a node that is never picked never gets the value, even on a perfect network. Short of sending to every node, a larger K only makes that less likely.',
    }
  },
}

function summarize(run: Run) {
  const { nodes, fanout, reached } = measureCoverage(run)
  return {
    nodes,
    fanout,
    messages: run.forwards().length / values,
    meanReach: sum(reached) / values,
    complete: reached.filter((count) => count === nodes).length / values,
    expected: computeReachDistribution({ nodes, fanout, excludesSource: true })[nodes] ?? 0,
  }
}
