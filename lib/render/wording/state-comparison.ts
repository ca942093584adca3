import { abbreviateValue } from '../../common/abbreviate.ts'
import { formatClockReading, formatTime, formatValue } from '../../common/format.ts'
import type { StateComparison, StateReason, StateRow } from '../../rules/checks/state-comparison.ts'
import { formatVector } from '../../simulator/protocol/version-vector.ts'
import { sanitize } from '../format/text.ts'

const reasonLabels: Record<StateReason, string> = {
  concurrent: 'concurrent: neither dominates',
  dominates: 'dominates',
  dominated: 'dominated',
  later: 'higher ts: wins',
  earlier: 'lower ts: loses',
  'wins-tie': 'wins the tie by node ID',
  'loses-tie': 'loses the tie by node ID',
  equal: "equal: doesn't win",
  'client-write': "a client's write always wins",
  context: "the client's context",
  'grow-only': 'a G-Set only grows',
  'not-added': 'no add had reached this node',
  'not-removed': 'no remove of it had reached this node',
  tombstone: 'tombstone: removal is permanent',
  'tag-removed': 'observed by a remove',
  'new-tag': 're-added: needs a new tag',
  'add-wins': 'concurrent: the add wins',
}

const columns: Record<string, (row: StateRow) => string | undefined> = {
  value: ({ value, element }) => element ?? (value === undefined ? 'no value' : formatValue(value)),
  version: ({ vc }) => vc && formatVector(vc),
  ts: ({ ts, tsAbove }) => (tsAbove === undefined ? ts?.toString() : `> ${tsAbove}`),
  clock: ({ clock }) => (clock === undefined ? undefined : formatClockReading(clock)),
  node: ({ node }) => node,
  tag: ({ tag }) => tag && `${tag.node}'s add at ${formatTime(tag.at)}`,
}

/** A long key would push the values that differ off the screen. */
const maxSubjectWidth = 20

/** The first cell of a row is its label. Only siblings after the first have none. */
export type ComparisonTable = {
  head: string[]
  rows: { cells: string[]; note: string; isWrong: boolean }[]
}

export function tabulateComparison({ node, subject, rows }: StateComparison): ComparisonTable {
  const used = Object.entries(columns).filter(([, format]) => rows.some(format))
  const isSet = rows.some(({ element }) => element)
  return {
    head: [
      `${abbreviateValue(formatValue(subject), maxSubjectWidth, '...')} at ${node}`,
      ...used.map(([heading]) => (isSet && heading === 'value' ? 'element' : heading)),
    ],
    rows: rows.map((row, index) => {
      const label = row.role === rows[index - 1]?.role ? '' : row.role
      return {
        cells: [label, ...used.map(([, format]) => sanitize(format(row) ?? ''))],
        note: row.reason ? reasonLabels[row.reason] : '',
        isWrong: label === 'has' || label === 'assigned',
      }
    }),
  }
}
