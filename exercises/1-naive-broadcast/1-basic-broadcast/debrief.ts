import { type DebriefSpec, format, type Run } from '#checks'

const networks = {
  'line-of-5': 'line of 5',
  'ring-of-6': 'ring of 6',
  'grid-5x5': '5×5 grid',
  'mesh-25': 'full mesh of 25',
}

export const debrief: DebriefSpec = {
  scenarios: Object.keys(networks),
  measure({ getGradedRuns }) {
    const measure = (scenario: string) => countForwards(getGradedRuns(scenario)[0])
    const grid = measure('grid-5x5')
    return {
      summary: `On the 5×5 grid, you sent ${format.metric(grid.sent)} forwards per value to reach ${grid.needed} other nodes, so ${format.percent(grid.redundant)} of them were redundant. A flood pays for every edge, not for every node.`,
      table: {
        columns: [
          { heading: 'network' },
          { heading: 'nodes to reach' },
          { heading: 'forwards/value' },
          { heading: 'redundant', unit: 'fraction' },
        ],
        rows: Object.entries(networks).map(([scenario, label]) => {
          const { needed, sent, redundant } = measure(scenario)
          return [label, needed, sent, redundant]
        }),
      },
      limitation:
        'a flood sends each value over a link once. If every copy bound for a node is lost, that node never gets the value.',
    }
  },
}

/** Per value. A batching program can send fewer forwards than there are nodes to reach. */
function countForwards(run: Run) {
  const needed = run.nodes.length - 1
  const sent = run.forwards().length / run.replicas.stored.size
  return { needed, sent, redundant: Math.max(0, 1 - needed / sent) }
}
