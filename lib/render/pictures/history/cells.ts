import { isDeepStrictEqual } from 'node:util'
import { differenceWith, partition } from 'es-toolkit/array'
import type {
  CellError,
  History,
  HistoryCell,
  HistoryEntry,
  HistoryRow,
} from '../../../analysis/history/history.ts'
import { compareNaturally, groupBy } from '../../../common/collections.ts'
import { formatKey, formatObserved, pluralize } from '../../../common/format.ts'
import { sanitize } from '../../../common/sanitize.ts'
import type { BlameMark } from '../../../report/blame.ts'
import { isWrite } from '../../../simulator/protocol/message.ts'
import { isVersionVector } from '../../../simulator/protocol/version-vector.ts'
import { unreadableGlyph } from '../../format/cells.ts'
import type { Symbols } from '../../format/symbols.ts'
import { maxSmallTableNodes } from './captions.ts'
import { conjugate, formatEntry, formatVersion, listBriefly, listNodes } from './values.ts'

/** A line with a cross ends in it. */
export type CellLine = { text: string; hasCross: boolean }

/** The lines of a cell: one, or one for each of a store's entries. A wrong node gets a cross, which its row explains. */
export function formatCell(cell: HistoryCell, table: History, symbols: Symbols): CellLine[] {
  const plain = (text: string): CellLine => ({ text, hasCross: false })
  const cross = (text?: string): CellLine => ({
    text: text === undefined ? symbols.failed : `${text}${hasSymbols(table) ? '' : ' '}${symbols.failed}`,
    hasCross: true,
  })
  const lines = formatState(cell, table, symbols)
  if (cell.errors.length === 0 || table.isUngraded)
    return lines.length > 0 ? lines.map(plain) : [plain(symbols.empty)]
  const marked = cell.errors.flatMap(listErrorEntries)
  if (!mayShowCorrectEntry(cell, table, marked)) return [cross(lines[0])]
  const [wrong, correct] = partition(
    cell.entries,
    ({ id, value }) =>
      marked.some((entry) => entry.id === id) ||
      cell.errors.some((error) => error.kind === 'member' && error.member === value),
  )
  const format = (entries: HistoryEntry[]) => formatState({ ...cell, entries }, table, symbols)
  // If no entry is wrong, the cross stands alone, as it does in an empty cell.
  const crossed =
    wrong.length > 0 ? wrong.flatMap((entry) => format([entry])).sort(compareNaturally) : [undefined]
  return [...format(correct).map(plain), ...crossed.map(cross)]
}

function listErrorEntries(error: CellError): HistoryEntry[] {
  if (error.kind === 'blamed') return error.entries
  return 'entry' in error ? [error.entry] : []
}

/** Whether a cell shows several values, or one sibling that may be right while another is missing. */
function mayShowCorrectEntry(cell: HistoryCell, table: History, marked: HistoryEntry[]): boolean {
  const { isDown, isUnreadable, entries } = cell
  if (isDown || isUnreadable || table.cellKind !== 'entries') return false
  return entries.length > 1 || (table.hasSiblings === true && marked.length > 0)
}

/** No lines if the node has nothing. */
export function formatState(cell: HistoryCell, table: History, { network }: Symbols): string[] {
  const { isDown, entries, isOrigin, copies } = cell
  if (isDown) return [network.down]
  if (cell.isUnreadable) return [unreadableGlyph]
  if (table.cellKind === 'size') return [pluralize(entries.length, 'value')]
  if (entries.length === 0) return []
  if (hasSymbols(table)) {
    const glyph = isOrigin ? network.origin : network.present
    return [table.cellKind === 'copies' && copies > 0 ? glyph + copies : glyph]
  }
  if (table.model === 'register-store')
    return entries
      .map((entry) => formatEntry(entry, table) + formatVersion(entry.version))
      .sort(compareNaturally)
  return [
    entries
      .map((entry) => formatEntry(entry, table))
      .sort(compareNaturally)
      .join(' '),
  ]
}

/** What has gone wrong since the previous row, such as "n1, n2 lack 8". Nodes with the same errors share a phrase. */
export function describeNewErrors(
  row: HistoryRow,
  previous: HistoryRow | undefined,
  table: History,
): string[] {
  const findings = table.nodes.flatMap((node, column) => {
    const added = differenceWith(
      row.cells[column]?.errors ?? [],
      previous?.cells[column]?.errors ?? [],
      isDeepStrictEqual,
    )
    const judged = added.filter((error) => error.kind !== 'blamed')
    return [...groupBy(judged, ({ kind }) => kind).values()].map((errors) => ({ node, errors }))
  })
  return [...groupBy(findings, ({ errors }) => JSON.stringify(errors)).values()].flatMap((group) => {
    const nodes = group.map(({ node }) => node)
    return describeError(group[0].errors, nodes, table)
  })
}

/** The states that the explanation finds wrong in a row. A wrong event needs no phrase, because its caption says it. */
export function describeBlamedStates({ cells }: HistoryRow): string[] {
  const errors = cells.flatMap((cell) => cell.errors)
  return describeStateMarks(errors.flatMap((error) => (error.kind === 'blamed' ? error.mark : [])))
}

/** As in "n2 lacks 7". Nodes in the same state share a phrase. */
export function describeStateMarks(marks: BlameMark[]): string[] {
  const byText = groupBy(
    marks.filter((mark) => mark.kind === 'state'),
    ({ text }) => text,
  )
  return [...byText].map(([text, group]) =>
    sanitize(`${group.length > 1 ? 'each of ' : ''}${listNodes(group.map(({ node }) => node))} ${text}`),
  )
}

type ModelError = Exclude<CellError, { kind: 'blamed' }>

/** Describes errors of one kind. */
function describeError(errors: [ModelError, ...ModelError[]], nodes: string[], table: History) {
  const [first] = errors
  const names = listNodes(nodes)
  const values = listBriefly(
    errors.flatMap((error) => ('entry' in error ? formatEntry(error.entry, table) : [])),
  )
  const { isUngraded } = table
  switch (first.kind) {
    case 'lacks':
      return `${conjugate(nodes, 'lack')} ${values}`
    case 'lost':
      return isUngraded ? `${conjugate(nodes, 'lack')} ${values}` : `${names} should have ${values}`
    case 'extra':
      return `${isUngraded ? conjugate(nodes, 'still have', 'still has') : `${names} shouldn't have`} ${values}`
    case 'late':
      return `${names} got ${values} late`
    case 'total':
      return isUngraded
        ? `${conjugate(nodes, "don't", "doesn't")} read the total, ${first.expected}`
        : `${names} should read ${first.expected}`
    case 'member':
      if (isUngraded)
        return `${first.isAlive ? conjugate(nodes, "don't list", "doesn't list") : conjugate(nodes, 'still list')} ${first.member}`
      return `${names} should ${first.isAlive ? `list ${first.member} as alive` : `have dropped ${first.member}`}`
    case 'diverged':
      return 'the replicas still differ'
  }
}

export const hasSymbols = ({ cellKind }: History) => cellKind === 'symbol' || cellKind === 'copies'

/** Says which part of the state the cells show, if they don't show all of it. */
export function describeSubject({ subject, omittedWrites }: History): string | undefined {
  const omission = omittedWrites ? `, and leaves out ${pluralize(omittedWrites, 'other write')}` : ''
  switch (subject?.kind) {
    case undefined:
      return undefined
    case 'value':
      return `This table follows only the value ${formatObserved(subject)}${omission}.`
    case 'key':
      return `This table follows only the key ${formatKey(subject.key)}${omission}.`
    case 'member':
      return `Each cell is that node's view of ${subject.member}.`
  }
}

/** Explains each notation that the table's cells use. */
export function listLegend(table: History, { network }: Symbols): string[] {
  const cells = table.rows.flatMap((row) => row.cells)
  const events = table.rows.flatMap((row) => row.events)
  const versions = [
    ...(table.cellKind === 'entries' ? cells : []).flatMap(({ entries }) =>
      entries.map(({ version }) => version),
    ),
    ...events.map((event) =>
      event.kind === 'request' && isWrite(event.body)
        ? (event.clock ?? event.reply?.ts ?? event.reply?.vc)
        : undefined,
    ),
  ]
  const isStore = table.model === 'register-store'
  const hasMerges = events.some((event) => event.kind === 'request' && 'entries' in event.body)
  const hasTimestamps = isStore && (hasMerges || versions.some((version) => typeof version === 'number'))
  const hasDrops = events.some(({ kind }) => kind === 'drop')
  const symbolCells = hasSymbols(table) ? cells : []
  const holders = symbolCells.filter(({ entries }) => entries.length > 0)
  const hasCounts = table.cellKind === 'copies' && holders.some(({ copies }) => copies > 0)
  return [
    holders.some(({ isOrigin }) => isOrigin) && `${network.origin} written here`,
    holders.some(({ isOrigin }) => !isOrigin) && `${network.present} has it`,
    hasCounts && 'a number counts the copies received',
    cells.some(({ isDown }) => isDown) && `${network.down} down`,
    cells.some(({ isUnreadable }) => isUnreadable) && `${unreadableGlyph} state couldn't be read`,
    table.nodes.length > maxSmallTableNodes && hasDrops && 'losses count only if the receiver lacked it',
    table.stepMs !== undefined && `a row covers up to ${table.stepMs} ms`,
    table.omitsMessages === true && 'some messages not shown',
    table.hasMergedRows === true && 'a row is timed by its last event',
    table.model === 'membership' && versions.some(Boolean) && '# incarnation',
    hasTimestamps && `@ ${table.hasClocks ? "the writer's clock" : 'timestamp'}, in seconds`,
    versions.some(isVersionVector) && '{ } version vector',
    table.rows.some(({ cutBefore }) => cutBefore.length > 0) && `${network.partition} partition`,
  ].filter((entry) => entry !== false)
}
