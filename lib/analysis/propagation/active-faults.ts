import { formatOffset, pluralize } from '../../common/format.ts'
import { findPartitionOnLink } from '../../rules/checks/partitions.ts'
import type { NetworkView } from './network-view.ts'

/** If `isOneWay` is set, only messages from `from` to `to` are blocked. */
export type CutLink = { from: string; to: string; isOneWay: boolean }

/** Each pair of nodes with a blocked link at time `at`, once. */
export function listCutLinks({ partitions, propagation: { nodes } }: NetworkView, at: number): CutLink[] {
  const active = partitions.filter(({ from, to }) => from <= at && at < to)
  if (active.length === 0) return []
  return nodes.flatMap((a, index) =>
    nodes.slice(index + 1).flatMap((b) => {
      const forward = findPartitionOnLink(active, a, b, at)
      const backward = findPartitionOnLink(active, b, a, at)
      if (forward) return { from: a, to: b, isOneWay: !backward }
      return backward ? { from: b, to: a, isOneWay: true } : []
    }),
  )
}

const maxNamedCuts = 3

/** For example, "cut n1-n2, n3 to n4 (one way)". Undefined if no link is cut. */
export function describeCuts(network: NetworkView, at: number): string | undefined {
  const cuts = listCutLinks(network, at)
  if (cuts.length === 0) return undefined
  const oneWay = cuts.filter(({ isOneWay }) => isOneWay).length
  const direction = oneWay === cuts.length ? ' one way' : `, ${oneWay} one way`
  if (cuts.length > maxNamedCuts) return `${pluralize(cuts.length, 'link')} cut${oneWay > 0 ? direction : ''}`
  const names = cuts.map(({ from, to, isOneWay }) =>
    isOneWay ? `${from} to ${to} (one way)` : `${from}-${to}`,
  )
  return `cut ${names.join(', ')}`
}

/** For example, "+5 s". Empty if the clock has no skew, and in graded runs, whose explanations cover skew. */
export function formatClockSkew({ trace: { plan }, isLive }: NetworkView, node: string, at: number): string {
  if (!isLive) return ''
  let offset = plan.skew?.[node] ?? 0
  for (const fault of plan.faults)
    if (fault.kind === 'clock-step' && fault.node === node && fault.at <= at) offset += fault.stepMs
  return offset === 0 ? '' : formatOffset(offset)
}
