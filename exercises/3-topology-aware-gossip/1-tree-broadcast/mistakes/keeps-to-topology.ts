import {
  checkAcyclic,
  checkConnected,
  checkDiameter,
  checkMaxDegree,
  getReportedNeighbors,
  type Mistake,
  pluralize,
} from '#checks'
import { binaryTreeAdvice } from '../advice.ts'
import { maxNeighbors } from '../bounds.ts'

export const usesOnlyTopologyEdges: Mistake = {
  slug: 'keeps-to-topology',
  title: 'The tree uses only topology edges',
  cause:
    'The node builds its tree from the "topology" message, which is just a suggestion in this task. A line topology makes the tree too deep, a star makes it too wide, and a disconnected topology leaves nodes out.',
  fix: `Build the tree from node.nodeIds, which has the same order on every node. ${binaryTreeAdvice} All nodes can reach each other directly.`,
  supersedes: ['cyclic-overlay', 'star', 'chain', 'asymmetric-neighbours'],
  evidence(run) {
    const { nodes, topology = {} } = run.trace.plan
    const overlay = getReportedNeighbors(run)
    const edges = nodes.reduce((sum, node) => sum + (topology[node]?.length ?? 0), 0) / 2
    if (nodes.length < minNodes || edges > (nodes.length * (nodes.length - 1)) / 4) return undefined
    if (nodes.some((node) => !overlay.has(node))) return undefined
    const followsTopology = [...overlay].every(([node, others]) => {
      const suggested = topology[node] ?? []
      return (
        others.every((other) => suggested.includes(other)) && (others.length > 0 || suggested.length === 0)
      )
    })
    if (!followsTopology) return undefined
    const findings = [
      checkAcyclic(run),
      checkConnected(run),
      checkMaxDegree(run, maxNeighbors),
      checkDiameter(run),
    ]
    const violation = findings.find((finding) => finding.kind === 'fails')
    if (violation === undefined) return undefined
    return `All ${pluralize(nodes.length, 'node')} list only neighbors from the topology. ${violation.message}`
  },
}

/** In a small or dense topology, a tree might use only topology edges by coincidence. */
const minNodes = 8
