import { findRemoval, presenceAt } from '../propagation/propagation.ts'
import type { ReplicaComparison } from '../replicas/compare.ts'
import type { CellError } from './history.ts'

/** The errors in a node's state. A table that follows one `member` ignores the node's view of the others. */
export function listCellErrors(
  { network, at, items, running }: ReplicaComparison,
  node: string,
  member: string | undefined,
): CellError[] {
  const shown = items.filter(({ label }) => member === undefined || label === member)
  return shown.flatMap(({ replicas, entries, expected }): CellError | [] => {
    const { mark, markedEntry: entry = entries[0] } = replicas[running.indexOf(node)] ?? {}
    if (mark === undefined) return []
    if (network.trace.plan.replicas?.kind === 'counter') return { kind: 'total', expected: expected || '0' }
    if (entry === undefined || mark === 'diverged' || mark === 'duplicated') return { kind: 'other', mark }
    const value = entry.record ? (entry.record.value ?? null) : entry.value
    if (presenceAt(entry, node, at)) return { kind: mark === 'late' ? 'late' : 'extra', value }
    return { kind: findRemoval(network.propagation, entry, node, at) ? 'lost' : 'lacks', value }
  })
}
