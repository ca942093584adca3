import { findRemoval, presenceAt } from '../propagation/propagation.ts'
import type { ReplicaComparison } from '../replicas/compare.ts'
import type { CellError } from './history.ts'
import { toEntry } from './moments.ts'
import { belongsToSubject, type HistorySubject } from './subject.ts'

/** The errors in the part of a node's state that the history follows. */
export function listCellErrors(
  { network, at, items, running }: ReplicaComparison,
  node: string,
  subject: HistorySubject | undefined,
): CellError[] {
  const shown = items.filter(({ label, entries }) =>
    subject?.kind === 'member'
      ? label === subject.member
      : entries.some((entry) => belongsToSubject(entry, subject)),
  )
  return shown.flatMap(({ label, replicas, entries, expected }): CellError | [] => {
    const { mark, markedEntry: value = entries[0] } = replicas[running.indexOf(node)] ?? {}
    if (mark === undefined) return []
    if (mark === 'diverged') return { kind: 'diverged' }
    if (network.trace.plan.replicas?.kind === 'counter') return { kind: 'total', expected: expected || '0' }
    if (value === undefined) return { kind: 'member', member: label, isAlive: running.includes(label) }
    const entry = toEntry(value)
    if (!presenceAt(value, node, at)) return { kind: findRemoval(value, node, at) ? 'lost' : 'lacks', entry }
    return { kind: mark === 'late' ? 'late' : 'extra', entry }
  })
}
