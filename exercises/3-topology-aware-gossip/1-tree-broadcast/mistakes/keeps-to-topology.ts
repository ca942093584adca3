import { cite, distancesFrom, getReportedNeighbors, type Mistake, type Run } from '#checks'
import { binaryTreeAdvice } from '../advice.ts'
import { findDisplayedReports } from '../checks/reports.ts'

export const usesOnlyTopologyEdges: Mistake = {
  slug: 'keeps-to-topology',
  title: 'The tree uses only topology edges',
  cause:
    'The node builds its tree from the "topology" message, which is just a suggestion in this task. A line topology makes the tree too deep, a star makes it too wide, and a disconnected topology leaves nodes out.',
  fix: `Build the tree from node.nodeIds, which has the same order on every node. ${binaryTreeAdvice} All nodes can reach each other directly.`,
  *evidence(run, finding) {
    if (finding === undefined || !shapeFailures.includes(finding.reason)) return
    const { nodes, topology = {} } = run.trace.plan
    const overlay = getReportedNeighbors(run)
    const edges = Object.values(topology).flat().length / 2
    if (nodes.length < minNodes || edges > (nodes.length * (nodes.length - 1)) / 4) return
    if (nodes.some((node) => !overlay.has(node)) || departsFromTopology(run)) return
    yield cite(
      findDisplayedReports(run, finding),
      `None of the ${nodes.length} nodes listed a neighbor outside the topology.`,
    )
  },
  isRefutedBy: departsFromTopology,
}

/** A node lists an edge that the topology lacks, or has no neighbors although the topology is connected. */
function departsFromTopology(run: Run): boolean {
  const { nodes, topology = {} } = run.trace.plan
  const isConnected = nodes.length > 1 && distancesFrom(topology, nodes[0] as string).size === nodes.length
  return [...getReportedNeighbors(run)].some(([node, others]) =>
    others.length === 0 ? isConnected : others.some((other) => !topology[node]?.includes(other)),
  )
}

const shapeFailures = ['cycle', 'disconnected', 'degree-too-high', 'diameter-too-large']

/** In a small or dense topology, a tree might use only topology edges by coincidence. */
const minNodes = 8
