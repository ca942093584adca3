import { type DebriefSpec, format } from '#checks'
import { distancesFrom, getReportedNeighbors } from '#gossip'
import { lineTopology, starTopology } from '#scenarios'
import type { Topology } from '#trace'
import { countCopies } from './checks.ts'

export const debrief: DebriefSpec = {
  scenarios: ['star-100'],
  measure({ getGradedRuns }) {
    const [run] = getGradedRuns('star-100')
    const size = run.nodes.length
    const own = measureTree(Object.fromEntries(getReportedNeighbors(run)))
    const copies = countCopies(run) / run.replicas.stored.size
    const shapes = {
      line: measureTree(lineTopology(size)),
      yours: own,
      hub: measureTree(starTopology(size)),
    }
    return {
      summary:
        `Your tree reached ${size} nodes with ${format.metric(copies)} copies per value, as any tree would. ` +
        `Its shape sets the load and the latency: your busiest node has ${own.degree} neighbors, ` +
        `and a value needs at most ${own.diameter} hops.`,
      table: {
        columns: [
          { heading: 'tree' },
          { heading: 'max neighbors' },
          { heading: 'diameter' },
          { heading: 'nodes one crash can cut off' },
        ],
        rows: Object.entries(shapes).map(([name, tree]) => [name, tree.degree, tree.diameter, tree.cutOff]),
      },
      method: `Three trees of ${size} nodes each.`,
      limitation:
        'a tree has only one path between two nodes. ' +
        'The worst single crash splits your tree into pieces, ' +
        `and cuts ${own.cutOff} live nodes off from the largest one.`,
    }
  },
}

function measureTree(tree: Topology) {
  const nodes = Object.keys(tree)
  const cutOffs = nodes.map((node) => countCutOff(tree, node))
  const cutOff = Math.max(...cutOffs)
  return {
    degree: Math.max(...Object.values(tree).map(({ length }) => length)),
    diameter: Math.max(...nodes.flatMap((node) => [...distancesFrom(tree, node).values()])),
    cutOff,
  }
}

/** The live nodes outside the largest group that stays connected. */
function countCutOff(tree: Topology, crashed: string): number {
  const broken = { ...tree, [crashed]: [] }
  // Each search reaches the crashed node and stops there.
  const groupSizes = (tree[crashed] ?? []).map((neighbor) => distancesFrom(broken, neighbor).size - 1)
  return Object.keys(tree).length - 1 - Math.max(...groupSizes)
}
