import { getReportedNeighbors, type Mistake, observed } from '#checks'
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
    if (edges === 0 || nodes.some((node) => topology[node]?.length && !overlay.get(node)?.length)) return
    if (nodes.some((node) => overlay.get(node)?.some((other) => !topology[node]?.includes(other)))) return
    yield observed(
      findDisplayedReports(run, finding),
      `All ${nodes.length} nodes listed only neighbors from the topology.`,
    )
  },
  isRefutedBy: (run) =>
    [...getReportedNeighbors(run)].some(([node, others]) =>
      others.some((other) => run.trace.plan.topology?.[node]?.includes(other) === false),
    ),
}

const shapeFailures = ['cycle', 'disconnected', 'degree-too-high', 'diameter-too-large']

/** In a small or dense topology, a tree might use only topology edges by coincidence. */
const minNodes = 8
