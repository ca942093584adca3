import { formatList, pluralize } from '../../../common/format.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'
import { type Finding, fail, holds, skip } from '../finding.ts'
import { buildAdjacency, distancesFrom, Forest } from '../graph.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { checkNeighborLists, describeTreeInfo, getReportedNeighbors } from './tree-info.ts'

// These checks inspect the overlay that nodes report in `tree_info` replies. They ignore nodes that weren't queried.

const noReports = skip('no node replied to "tree_info"')

/** Requires a single, stable tree that connects all nodes. */
export function checkSpanningTree(run: Run): Finding {
  return runChecks(run, [checkNeighborLists, checkSymmetric, checkAcyclic, checkConnected])
}

/** Requires a spanning tree with bounded degree and diameter. */
export function checkBalancedTree(run: Run, maxDegree: number): Finding {
  return runChecks(run, [checkSpanningTree, (run) => checkMaxDegree(run, maxDegree), checkDiameter])
}

function runChecks(run: Run, checks: ((run: Run) => Finding)[]): Finding {
  for (const check of checks) {
    const finding = check(run)
    if (finding.kind !== 'holds') return finding
  }
  return holds
}

export function checkSymmetric(run: Run): Finding {
  const reported = getReportedNeighbors(run)
  for (const [node, neighbors] of reported) {
    for (const other of neighbors) {
      const otherNeighbors = reported.get(other)
      if (otherNeighbors === undefined || otherNeighbors.includes(node)) continue
      return fail({
        reason: 'asymmetric-edge',
        nodes: [node, other],
        message: `${node} lists ${other} as a tree neighbor, but ${other} doesn't list ${node}. Both ends of a link must list each other.`,
        steps: [describeReport(run, node), describeReport(run, other, node)],
      })
    }
  }
  return reported.size === 0 ? noReports : holds
}

export function checkAcyclic(run: Run): Finding {
  const reported = getReportedNeighbors(run)
  const forest = new Forest()
  for (const [node, neighbors] of reported) {
    for (const other of neighbors) {
      if (other === node) continue
      const path = forest.add(node, other)
      if (path === undefined) continue
      return fail({
        reason: 'cycle',
        nodes: path,
        message:
          `The link ${node}–${other} closes a cycle with ${path.join('–')}. ` +
          'A tree has only one path between any two nodes, so no value arrives twice.',
        steps: [describeReport(run, node, other), ...path.slice(1, 5).map((id) => describeReport(run, id))],
      })
    }
  }
  return reported.size === 0 ? noReports : holds
}

/** Skipped unless every node reported its neighbors. */
export function checkConnected(run: Run): Finding {
  const { nodes } = run.trace.plan
  const reported = getReportedNeighbors(run)
  const [first = ''] = nodes
  if (nodes.some((node) => !reported.has(node))) return noReports
  const reached = distancesFrom(toUndirectedGraph(reported), first)
  const unreachable = nodes.filter((node) => !reached.has(node))
  if (unreachable.length === 0) return holds
  return fail({
    reason: 'disconnected',
    nodes: unreachable,
    message: `The tree should connect all ${nodes.length} nodes, but it has no path from ${first} to ${formatList(unreachable)}.`,
    steps: [first, unreachable[0] as string].map((id) => describeReport(run, id)),
  })
}

export function checkMaxDegree(run: Run, limit: number): Finding {
  const reported = getReportedNeighbors(run)
  for (const [node, neighbors] of reported) {
    if (neighbors.length <= limit) continue
    return fail({
      reason: 'degree-too-high',
      nodes: [node],
      message:
        `${node} has ${pluralize(neighbors.length, 'tree neighbor')}. ` +
        `The limit is ${limit}, because a node must send every value to all of them.`,
      expected: limit,
      actual: neighbors.length,
      steps: [describeReport(run, node)],
    })
  }
  return reported.size === 0 ? noReports : holds
}

/** The largest allowed diameter, in hops. A balanced binary tree needs at most 2 · ⌊log₂ n⌋. */
export function maxTreeDiameter(nodes: number): number {
  return 2 * Math.ceil(Math.log2(nodes))
}

export function checkDiameter(run: Run): Finding {
  const { length: nodes } = run.trace.plan.nodes
  const reported = getReportedNeighbors(run)
  const edges = toUndirectedGraph(reported)
  const limit = maxTreeDiameter(nodes)
  for (const from of Object.keys(edges)) {
    const [to, hops] = [...distancesFrom(edges, from)].at(-1) as [string, number]
    if (hops <= limit) continue
    return fail({
      reason: 'diameter-too-large',
      nodes: [from, to],
      message:
        `The path from ${from} to ${to} takes ${pluralize(hops, 'hop')}. ` +
        `The limit for ${nodes} nodes is 2 · ⌈log₂ ${nodes}⌉ = ${limit}, ` +
        'which a balanced tree with two or more children per node meets.',
      expected: limit,
      actual: hops,
      steps: [describeReport(run, from), describeReport(run, to)],
    })
  }
  return reported.size === 0 ? noReports : holds
}

function toUndirectedGraph(reported: Map<string, string[]>): Topology {
  const nodes = [...reported].flatMap(([node, neighbors]) => [node, ...neighbors])
  const edges = [...reported].flatMap(([node, neighbors]) =>
    neighbors.map((other): [string, string] => [node, other]),
  )
  return buildAdjacency(nodes, edges)
}

/** A node's first report. With `wrongPeer`, the step blames the node's link to that peer. */
function describeReport(run: Run, node: string, wrongPeer?: string): Step | undefined {
  const info = run.exchanges('tree_info').find((candidate) => candidate.node === node)
  const report = info && describeTreeInfo(info)
  if (report === undefined || wrongPeer === undefined) return report
  return step.cause(step.note(report.at, report.text, { node, link: { from: node, to: wrongPeer } }))
}
