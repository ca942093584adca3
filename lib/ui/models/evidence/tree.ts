import { groupBy } from '../../../common/collections.ts'
import { getReportedNeighbors } from '../../../grading/checks/overlay/tree-info.ts'
import { Run } from '../../../grading/checks/run.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { sanitize } from '../../format/text.ts'
import { findInvalidEdges, type InvalidEdge } from '../cluster/invalid-edges.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { formatValueLabel, type PropagatedValue } from '../cluster/propagation.ts'
import type { TableCursor } from '../table/table-model.ts'
import type { EvidenceRow, EvidenceTable } from './evidence-table.ts'

/** The overlay that the nodes report in `tree_info` or, if the failure is about a value, the tree of its first deliveries. */
export function buildTreeEvidence(
  network: NetworkView,
  check: CheckResult,
  { at, node: selected, failure }: TableCursor,
): EvidenceTable {
  const { nodes, values } = network.propagation
  const value = values.find((candidate) => candidate.value === check.value)
  const neighbors = value
    ? findReceivers(value, at)
    : getReportedNeighbors(new Run(network.trace, network.index))
  const invalid = failure && check.value === undefined ? findInvalidEdges(neighbors) : []
  const wrong = failure ? listWrongTreeNodes(failure, invalid) : []
  // Starting at the first node that the failure mentions makes each depth a distance from it.
  const root = value?.written?.node ?? check.steps?.[0]?.node ?? nodes[0] ?? ''
  // A shrunk run may ask only some of the nodes, and the others could connect the tree.
  const unconnected = neighbors.size === nodes.length ? 'no path' : ''
  const rows = new Map<string, EvidenceRow>()
  const unvisited = new Set(nodes)

  function visit(node: string, depth: number, isConnected: boolean): void {
    const own = neighbors.get(node)
    rows.set(node, {
      cells: [
        node,
        isConnected ? String(depth) : unconnected,
        String(own?.length ?? ''),
        sanitize(own?.join(' ') ?? (value ? '' : 'not reported in this run')),
        ...(invalid.length > 0 ? [describeInvalidEdges(node, invalid)] : []),
      ],
      depth,
      isWrong: wrong.includes(node),
    })
    const children = (own ?? []).filter((child) => unvisited.delete(child))
    for (const child of children) visit(child, depth + 1, isConnected)
  }
  for (const start of [root, ...nodes]) if (unvisited.delete(start)) visit(start, 0, start === root)

  return {
    kind: 'tree',
    rowNoun: 'node',
    caption: value
      ? `The first deliveries of ${formatValueLabel(value)}`
      : 'The tree that the nodes report in tree_info',
    columns: [
      { heading: 'node' },
      { heading: `hops from ${root}`, align: 'right' },
      { heading: 'count', align: 'right' },
      { heading: value ? 'receivers' : 'neighbors' },
      ...(invalid.length > 0 ? [{ heading: 'problem' }] : []),
    ],
    rows: [...rows.values()],
    focusRow: [...rows.keys()].indexOf(selected ?? wrong[0] ?? root),
  }
}

/** The nodes that the failure names, followed by those that list an invalid edge. */
export function listWrongTreeNodes(
  { result, node }: NonNullable<TableCursor['failure']>,
  invalid: InvalidEdge[],
): string[] {
  // The other end of a changed edge did nothing wrong.
  if (hasChangingTree(result)) return [node]
  return [...(result.nodes ?? [node]), ...invalid.map(({ from }) => from)]
}

function describeInvalidEdges(node: string, invalid: InvalidEdge[]): string {
  const labels = { 'one-sided': 'not listed by', cycle: 'cycle through', self: 'loop to' }
  const byKind = groupBy(
    invalid.filter(({ from }) => from === node),
    ({ kind }) => kind,
  )
  const clauses = [...byKind].map(([kind, edges]) => `${labels[kind]} ${edges.map(({ to }) => to).join(' ')}`)
  return sanitize(clauses.join(', '))
}

function findReceivers({ presence }: PropagatedValue, at: number): Map<string, string[]> {
  const receivers = new Map<string, string[]>()
  for (const [node, [first]] of presence)
    if (first?.source && first.from <= at)
      receivers.set(first.source, [...(receivers.get(first.source) ?? []), node])
  return receivers
}

/** No single tree shows this failure, because a node's replies disagree. */
export const hasChangingTree = ({ reason }: CheckResult) => reason === 'tree-changed'
