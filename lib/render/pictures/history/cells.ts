import type { CellError, History, HistoryCell, HistoryEntry } from '../../../analysis/history/history.ts'
import { compareNaturally, groupBy } from '../../../common/collections.ts'
import { pluralize } from '../../../common/format.ts'
import { sanitize } from '../../../common/sanitize.ts'
import { isVersionVector } from '../../../simulator/protocol/version-vector.ts'
import type { Symbols } from '../../format/symbols.ts'
import { maxSmallTableNodes } from './captions.ts'
import { formatTableValue } from './values.ts'

const maxNamedValues = 2

/** The lines of a cell: its state, with a line for each of a store's siblings, and then what's wrong with it. */
export function formatCell(cell: HistoryCell, table: History, symbols: Symbols): string[] {
  const { isDown, entries, isOrigin, copies, errors } = cell
  const { down, origin, present } = symbols.network
  if (isDown) return [down]
  if (hasSymbols(table)) {
    if (entries.length === 0) return [errors.length > 0 ? symbols.failed : symbols.empty]
    const glyph = isOrigin ? origin : present
    return [table.cellKind === 'copies' && copies > 0 ? glyph + copies : glyph]
  }
  const texts =
    table.cellKind === 'size'
      ? [pluralize(entries.length, 'value')]
      : entries.map(formatEntry).sort(compareNaturally)
  const state = table.model === 'register-store' ? texts : [texts.join(' ')]
  const notes = [...groupBy(errors, ({ kind }) => kind).values()].map((group) =>
    `${symbols.failed} ${describeErrors(group)}`.trim(),
  )
  const lines = [...state, ...notes].filter(Boolean)
  return lines.length > 0 ? lines : [symbols.empty]
}

/** Describes errors of one kind. */
function describeErrors(errors: [CellError, ...CellError[]]): string {
  const [first] = errors
  const values = errors.flatMap((error) => ('value' in error ? formatTableValue(error.value) : []))
  const list = values.length > maxNamedValues ? `${values[0]} and more` : values.join(', ')
  switch (first.kind) {
    case 'lacks':
      return `lacks ${list}`
    case 'lost':
      return `lost ${list}`
    case 'extra':
      return `shouldn't have ${list}`
    case 'late':
      return `got ${list} late`
    case 'total':
      return `should be ${first.expected}`
    case 'other':
      return first.mark === 'still listed' ? 'overdue' : first.mark
  }
}

export const hasSymbols = ({ cellKind }: History) => cellKind === 'symbol' || cellKind === 'copies'

function formatEntry({ value, version }: HistoryEntry): string {
  const text = formatTableValue(value)
  // Rounding hides the noise of floating-point addition, but not a step of a microsecond.
  if (typeof version === 'number') return `${text} @${Number(version.toFixed(9))}`
  if (!isVersionVector(version)) return text
  const counts = Object.entries(version).map(([client, count]) => `${sanitize(client)}:${count}`)
  return `${text} {${counts.sort().join(',')}}`
}

/** Explains each notation that the table's cells use. */
export function listLegend(table: History, { network, failed }: Symbols): string[] {
  const cells = table.rows.flatMap((row) => row.cells)
  const versions =
    table.cellKind === 'entries' ? cells.flatMap(({ entries }) => entries.map(({ version }) => version)) : []
  const hasDrops = table.rows.some(({ events }) => events.some(({ kind }) => kind === 'drop'))
  const symbolCells = hasSymbols(table) ? cells : []
  const holders = symbolCells.filter(({ entries }) => entries.length > 0)
  const hasCrosses = symbolCells.some(({ entries, errors }) => entries.length === 0 && errors.length > 0)
  const hasCounts = table.cellKind === 'copies' && holders.some(({ copies }) => copies > 0)
  return [
    holders.some(({ isOrigin }) => isOrigin) && `${network.origin} written here`,
    holders.some(({ isOrigin }) => !isOrigin) && `${network.present} has it`,
    hasCounts && 'a number counts the copies received',
    hasCrosses && `${failed} should have it`,
    cells.some(({ isDown }) => isDown) && `${network.down} down`,
    table.nodes.length > maxSmallTableNodes && hasDrops && 'losses count only if the receiver lacked it',
    table.stepMs !== undefined && `a row covers up to ${table.stepMs} ms`,
    versions.some((version) => typeof version === 'number') && "@ the write's timestamp, in seconds",
    versions.some(isVersionVector) && "{ } the write's version vector",
    table.rows.some(({ cutBefore }) => cutBefore.length > 0) && `${network.partition} partition`,
  ].filter((entry) => entry !== false)
}
