import type { Topology } from '../../../simulator/trace/plan.ts'
import { type Finding, holds } from '../finding.ts'
import { formatList, pluralize } from '../format.ts'
import { distancesFrom, Forest } from '../network/graph.ts'
import type { Run } from '../run.ts'
import { checkNeighborLists, getReportedNeighbors } from './tree-info.ts'

// The overlay is what nodes say of it in `tree_info`. Nodes that no client asked say nothing, and nothing is held
// against them.

/** What the nodes name is one tree that joins them all, and stays as it is. For runs in which every node was asked. */
export function checkSpanningTree(run: Run): Finding {
  return firstProblem(run, [checkNeighborLists, checkSymmetric, checkAcyclic, checkConnected])
}

/** One tree, with so many neighbours a node at most, and no way longer than `maxTreeDiameter`. */
export function checkBalancedTree(run: Run, mostNeighbours: number): Finding {
  return firstProblem(run, [checkSpanningTree, (it) => checkMaxDegree(it, mostNeighbours), checkDiameter])
}

function firstProblem(run: Run, judges: ((run: Run) => Finding)[]): Finding {
  for (const judge of judges) {
    const finding = judge(run)
    if (finding.kind !== 'holds') return finding
  }
  return holds
}

/** If a names b as its neighbour, b names a. */
export function checkSymmetric(run: Run): Finding {
  const named = getReportedNeighbors(run)
  for (const [node, neighbours] of named) {
    for (const other of neighbours) {
      const theirs = named.get(other)
      if (theirs === undefined || theirs.includes(node)) continue
      return {
        kind: 'fails',
        message: `${node} names ${other} as its neighbour in the tree, and ${other} does not name ${node}. An edge has two ends: each should name the other.`,
        chain: [told(node, neighbours), told(other, theirs)],
      }
    }
  }
  return named.size === 0 ? notAsked : holds
}

/** The edges close no cycle. */
export function checkAcyclic(run: Run): Finding {
  const named = getReportedNeighbors(run)
  const forest = new Forest()
  for (const [node, neighbours] of named) {
    for (const other of neighbours) {
      if (other === node) continue
      const way = forest.add(node, other)
      if (way === undefined) continue
      return {
        kind: 'fails',
        message: `The edge ${node}–${other} closes a cycle: the two are joined by ${way.join('–')} as well. In a tree there is one way between any two nodes, so that nothing arrives twice.`,
        chain: way.flatMap((id) => (named.has(id) ? [told(id, named.get(id) ?? [])] : [])).slice(0, 5),
      }
    }
  }
  return named.size === 0 ? notAsked : holds
}

/** From every node there is a way to every other. For runs in which every node was asked. */
export function checkConnected(run: Run): Finding {
  const { nodes } = run.trace.plan
  const named = getReportedNeighbors(run)
  const [first = ''] = nodes
  if (nodes.some((node) => !named.has(node))) return notAsked
  const reached = distancesFrom(edgesOf(named), first)
  const apart = nodes.filter((node) => !reached.has(node))
  if (apart.length === 0) return holds
  return {
    kind: 'fails',
    message: `The tree should join all ${nodes.length} nodes. By what the nodes name as their neighbours there is no way from ${first} to ${formatList(apart)}.`,
    chain: [first, apart[0] as string].map((id) => told(id, named.get(id) ?? [])),
  }
}

/** No node has more than so many neighbours. */
export function checkMaxDegree(run: Run, most: number): Finding {
  const named = getReportedNeighbors(run)
  for (const [node, neighbours] of named) {
    if (neighbours.length <= most) continue
    return {
      kind: 'fails',
      message: `${node} names ${pluralize(neighbours.length, 'neighbour')} in the tree: ${formatList(neighbours)}. At most ${most} are allowed: whoever has many must send every value to all of them.`,
    }
  }
  return named.size === 0 ? notAsked : holds
}

/** How many edges the longest way through a tree of so many nodes may have: 4 · ⌈log₂ n⌉. */
export function maxTreeDiameter(nodes: number): number {
  return 4 * Math.ceil(Math.log2(nodes))
}

/** No way through the tree is longer than `maxTreeDiameter`. */
export function checkDiameter(run: Run): Finding {
  const { length: nodes } = run.trace.plan.nodes
  const named = getReportedNeighbors(run)
  const edges = edgesOf(named)
  const most = maxTreeDiameter(nodes)
  for (const from of Object.keys(edges)) {
    const [to, hops] = [...distancesFrom(edges, from)].at(-1) as [string, number]
    if (hops <= most) continue
    return {
      kind: 'fails',
      message: `From ${from} to ${to} a value has to make ${pluralize(hops, 'hop')}. With ${nodes} nodes ${most} are allowed, 4 · ⌈log₂ ${nodes}⌉: in a tree whose nodes have a few children each, no way is longer.`,
    }
  }
  return named.size === 0 ? notAsked : holds
}

/** Both ends know of each edge that one of them names. */
function edgesOf(named: Map<string, string[]>): Topology {
  const edges: Topology = Object.create(null)
  for (const [node, neighbours] of named) {
    edges[node] ??= []
    for (const other of neighbours) {
      edges[other] ??= []
      edges[node]?.push(other)
      edges[other]?.push(node)
    }
  }
  return edges
}

function told(node: string, neighbours: string[]): string {
  return `${node} named ${neighbours.length === 0 ? 'no neighbours' : formatList(neighbours, 9)}.`
}

const notAsked: Finding = { kind: 'idle', why: 'Not judged: no node answered "tree_info".' }
