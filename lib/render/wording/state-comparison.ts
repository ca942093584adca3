import { abbreviateValue } from '../../common/abbreviate.ts'
import { formatClockReading, formatTime, formatValue } from '../../common/format.ts'
import {
  findDifferences,
  isTie,
  type StateComparison,
  type StateReason,
  type StateRow,
} from '../../rules/checks/state-comparison.ts'
import { formatVector } from '../../simulator/protocol/version-vector.ts'
import { sanitize } from '../format/text.ts'

const reasonLabels: Record<StateReason, string> = {
  concurrent: 'concurrent: neither dominates',
  dominates: 'dominates',
  dominated: 'dominated',
  later: 'higher ts: wins',
  earlier: 'lower ts: loses',
  'wins-tie': 'wins the tie',
  'loses-tie': 'loses the tie',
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

/** A tie quotes both IDs, because they compare as strings: "n2" > "n10". */
function describeReason(row: StateRow, rows: StateRow[]): string {
  if (row.reason === undefined) return ''
  const label = reasonLabels[row.reason]
  const rival = rows.find(({ role }) => role === 'had')?.node
  if (!isTie(row) || rival === undefined) return label
  const order = row.reason === 'wins-tie' ? '>' : '<'
  return sanitize(`${label}: ${formatValue(row.node)} ${order} ${formatValue(rival)}`)
}

/** If every sibling that a node has is right, the cross goes on a further row for each one that it lacks. */
export function tabulateComparison(comparison: StateComparison): ComparisonTable {
  const { node, subject, rows } = comparison
  const { wrong, lacking } = findDifferences(comparison)
  const used = Object.entries(columns).filter(([, format]) => rows.some(format))
  const formatRow = (row: StateRow) => used.map(([, format]) => sanitize(format(row) ?? ''))
  const headings: Record<string, string> = {
    value: rows.some(({ element }) => element) ? 'element' : 'value',
    // A stored value has a node in a tie, but that's the one in its write. Reads don't show which one the replica kept.
    node: rows.some(isTie) ? 'written by' : 'node',
  }
  return {
    head: [
      `${abbreviateValue(formatValue(subject), maxSubjectWidth, '...')} at ${node}`,
      ...used.map(([heading]) => headings[heading] ?? heading),
    ],
    rows: [
      ...rows.map((row, index) => ({
        cells: [row.role === rows[index - 1]?.role ? '' : row.role, ...formatRow(row)],
        note: describeReason(row, rows),
        isWrong: wrong.includes(row),
      })),
      ...(wrong.length === 0 ? lacking : []).map((row, index) => ({
        cells: [index === 0 ? 'lacks' : '', ...formatRow(row)],
        note: '',
        isWrong: true,
      })),
    ],
  }
}
