import {
  checkAcyclic,
  checkConnected,
  checkDiameter,
  checkMaxDegree,
  type Finding,
  getReportedNeighbors,
  type Mistake,
  pluralize,
} from '#checks'
import { treeByPlaces } from '../advice.ts'
import { mostNeighbours } from '../bounds.ts'

export const keepsToTopology: Mistake = {
  slug: 'keeps-to-topology',
  title: 'The tree keeps to the edges of the topology',
  cause:
    'The tree is grown along the edges of the map that "topology" brings, as in task 1.2. Here the map is advice: it may be a line, a star, or not even connected, and a tree of its edges is then as deep, as wide or as torn as it is.',
  fix: `Build the tree from node.nodeIds instead, which all nodes have in the same order: by places in that list. ${treeByPlaces} Any node may send to any other.`,
  supersedes: ['cyclic-overlay', 'star', 'chain', 'asymmetric-neighbours'],
  /** Every node that has neighbours on the map names some of those and no others, and that is what is wrong with the tree. */
  evidence(run) {
    const { nodes, topology = {} } = run.trace.plan
    const named = getReportedNeighbors(run)
    const edges = nodes.reduce((sum, node) => sum + (topology[node]?.length ?? 0), 0) / 2
    if (nodes.length < leastNodes || edges > (nodes.length * (nodes.length - 1)) / 4) return undefined
    if (nodes.some((node) => !named.has(node))) return undefined
    const isKept = [...named].every(([node, others]) => {
      const given = topology[node] ?? []
      return others.every((other) => given.includes(other)) && (others.length > 0 || given.length === 0)
    })
    if (!isKept) return undefined
    const faults = [
      checkAcyclic(run),
      checkConnected(run),
      checkMaxDegree(run, mostNeighbours),
      checkDiameter(run),
    ]
    const fault = faults.find((finding): finding is Finding & { kind: 'fails' } => finding.kind === 'fails')
    if (fault === undefined) return undefined
    return `All neighbours that the ${pluralize(nodes.length, 'node')} name are neighbours in the topology that they were given. ${fault.message}`
  },
}

/** In smaller networks, or where most nodes are neighbours, a tree of any making may happen to keep to the map. */
const leastNodes = 8
