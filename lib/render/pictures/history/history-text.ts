import type { History, HistoryCell, HistoryRow, Violation } from '../../../analysis/history/history.ts'
import { groupBy } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import { paintPlain } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { type Symbols, screenReaderSymbols, unicodeSymbols } from '../../format/symbols.ts'
import {
  hardWrap,
  makeNonBreaking,
  measureWidth,
  padEnd,
  pluralize,
  sanitize,
  wrap,
  wrapIndented,
  wrapSentence,
} from '../../format/text.ts'
import { getCheckBadge } from '../../wording/check-wording.ts'
import { listCaptions, maxSmallTableNodes } from './captions.ts'
import {
  type CellLine,
  describeBlamedStates,
  describeNewErrors,
  describeSubject,
  formatCell,
  formatState,
  hasSymbols,
  listLegend,
} from './cells.ts'
import { listNodes } from './values.ts'

/** `rows` has the lines of each of the history's rows, so that a player can reveal them one at a time. */
type HistoryText = { header: string[]; rows: string[][]; legend: string[] }

/** The legend covers only the first `revealedRows`. */
type HistoryView = { revealedRows?: number; selectedNode?: string | undefined }

/** With less room beside the cells, a caption goes on a line of its own, above them. */
const minCaptionWidth = 18
/** An explanation's sentences are longer than the table's own captions. */
const minSentenceWidth = 32

/** Startup has no time of its own. */
const isInMs = (at: number) => at >= 0

/** A row's text, before any layout. `errors` are those that the previous row didn't have. */
export type RowText = {
  time: string
  isBlamed: boolean
  omission: string | undefined
  cells: CellLine[][]
  captions: string[]
  errors: string[]
  verdict: string | undefined
}

export function listRowTexts(table: History, symbols: Symbols): RowText[] {
  return table.rows.map((row, index) => ({
    time: isInMs(row.at) ? String(Math.round(row.at)) : formatExactTime(row.at),
    isBlamed: row.isBlamed === true,
    omission:
      row.omitted &&
      `(${pluralize(row.omitted.count, row.omitted.isRepeat ? 'repeated row' : 'row')} left out)`,
    cells: row.cells.map((cell) => formatCell(cell, table, symbols)),
    captions: listCaptions(row, table),
    errors: [...describeNewErrors(row, table.rows[index - 1], table), ...describeBlamedStates(row)],
    verdict: row.violation && describeViolation(row.violation, symbols),
  }))
}

/** The same heading as in the failure's report. */
function describeViolation({ rule }: Violation, symbols: Symbols): string | undefined {
  const { glyph, label } = getCheckBadge({ status: 'failed', required: true }, symbols)
  return rule && `${glyph || label} ${sanitize(rule)}`
}

function layOutColumns(table: History, { paint, symbols }: Omit<RenderOptions, 'width'>) {
  const { nodes, rows } = table
  const texts = listRowTexts(table, symbols)
  const hasNames = nodes.length <= maxSmallTableNodes
  const gap = hasSymbols(table) ? ' ' : '  '
  const pointerWidth = texts.some(({ isBlamed }) => isBlamed) ? 2 : 0
  const timeWidth = pointerWidth + Math.max('ms'.length, ...texts.map(({ time }) => time.length))
  const widths = nodes.map((node, column) => {
    const lines = texts.flatMap(({ cells }) => cells[column] ?? [])
    return Math.max(hasNames ? node.length : 1, ...lines.map(({ text }) => measureWidth(text)))
  })
  const everCut = new Set(rows.flatMap(({ cutBefore }) => cutBefore))

  function joinCells(time: string, cells: string[], cutBefore: string[]): string {
    const columns = nodes.map((node, column) => {
      const divider = cutBefore.includes(node) ? paint('warn', symbols.network.partition) : ' '
      // A large cluster can have a dozen dividers, so they take the place of its gaps.
      const separator = hasNames ? gap + (everCut.has(node) ? divider + gap : '') : divider
      return (column === 0 ? '  ' : separator) + padEnd(cells[column] ?? '', widths[column] ?? 0)
    })
    return paint('quiet', time.padStart(timeWidth)) + columns.join('')
  }

  return { texts, hasNames, timeWidth, widths, joinCells, tableWidth: measureWidth(joinCells('', [], [])) }
}

/** The columns that the times and the cells take, without the captions. */
export function measureCells(table: History): number {
  return layOutColumns(table, { paint: paintPlain, symbols: unicodeSymbols }).tableWidth
}

export function renderHistory(table: History, style: RenderOptions, view: HistoryView = {}): HistoryText {
  const { width, paint, symbols } = style
  const { nodes, rows } = table
  const { texts, hasNames, timeWidth, widths, joinCells, tableWidth } = layOutColumns(table, style)
  if (symbols === screenReaderSymbols || tableWidth > width) return renderAsSentences(table, texts, style)
  const captionWidth = width - tableWidth - 2
  const indent = ' '.repeat(timeWidth + 2)

  function renderRow(text: RowText, index: number): string[] {
    const { omission, verdict } = text
    const time = text.isBlamed
      ? paint('title', symbols.pointer + text.time.padStart(timeWidth - 1))
      : text.time
    const row = rows[index] as HistoryRow
    const isExplained = row.events.some(({ kind }) => kind === 'explained')
    const isBeside = captionWidth >= (isExplained ? minSentenceWidth : minCaptionWidth)
    const cells = text.cells.map((lines, column) =>
      lines.map(({ text: line, hasCross }) => {
        // The node's own entries may well be right.
        if (hasCross) return line.slice(0, -1) + paint('bad', symbols.failed)
        if (line === symbols.empty) return paint('quiet', line)
        const isUnchanged = texts[index - 1]?.cells[column]?.some((earlier) => earlier.text === line)
        return index === 0 || isUnchanged ? line : paint('title', line)
      }),
    )
    const beside = isBeside ? renderCaption(text, table, { ...style, width: captionWidth }) : []
    const above = isBeside ? [] : renderCaption(text, table, { ...style, width: width - indent.length })
    const height = Math.max(beside.length, ...cells.map(({ length }) => length))
    const lines = Array.from({ length: height }, (_, line) => {
      const columns = joinCells(
        line === 0 && isBeside ? time : '',
        cells.map((cell) => cell[line] ?? ''),
        row.cutBefore,
      )
      return `${columns}  ${beside[line] ?? ''}`.trimEnd()
    })
    const timeLabel = `${paint('quiet', time.padStart(timeWidth))}  `
    return [
      ...(omission ? wrapIndented(indent, paint('quiet', omission), width) : []),
      ...above.map((line, number) => ((number === 0 ? timeLabel : indent) + line).trimEnd()),
      ...lines,
      ...(verdict ? wrap(paint('bad', verdict), width) : []),
    ]
  }

  const names = nodes.map((node) => (node === view.selectedNode ? paint('selected', node) : node))
  const headings = hasNames
    ? [joinCells('ms', names, []).trimEnd()]
    : staggerNames('ms'.padStart(timeWidth), names, widths)
  return {
    header: [...renderSubject(table, width), ...headings.map((line) => paint('strong', line))],
    rows: texts.map(renderRow),
    legend: renderLegend(listLegend({ ...table, rows: rows.slice(0, view.revealedRows) }, symbols), style),
  }
}

/** Narrow columns have no room for their names side by side, so the names take turns on two lines, as in a snapshot. */
function staggerNames(corner: string, names: string[], widths: number[]): string[] {
  const lines = [corner, '']
  let start = corner.length + 2
  for (const [column, name] of names.entries()) {
    lines[column % 2] = padEnd(lines[column % 2] ?? '', start) + name
    start += (widths[column] ?? 1) + 1
  }
  return lines.reverse()
}

/** All of a history's lines, for printing. */
export function renderWholeHistory(table: History, style: RenderOptions): string[] {
  const { header, rows, legend } = renderHistory(table, style)
  return [...header, ...rows.flat(), ...legend]
}

/** A whole sentence needs no semicolon after it. */
export function joinPhrases(phrases: string[]): string {
  return phrases
    .map((phrase, index) => (index === phrases.length - 1 || phrase.endsWith('.') ? phrase : `${phrase};`))
    .join(' ')
}

/** The phrases share a line if they fit, and otherwise each starts its own. */
function renderCaption(
  { captions, errors }: RowText,
  { isUngraded }: History,
  { width, paint }: RenderOptions,
): string[] {
  const tone = isUngraded ? 'warn' : 'bad'
  const phrases = [...captions, ...errors.map((error) => paint(tone, error))]
  const joined = joinPhrases(phrases)
  return measureWidth(joined) <= width
    ? [joined]
    : [
        ...captions.flatMap((caption) => wrapSentence(caption, width)),
        ...errors.flatMap((error) => wrap(paint(tone, error), width)),
      ]
}

/** For a screen reader, or a terminal that is too narrow for the columns. Nodes in the same state are named together. */
function renderAsSentences(table: History, texts: RowText[], style: RenderOptions): HistoryText {
  const { symbols, width } = style
  const spelledOut: History = hasSymbols(table) ? { ...table, cellKind: 'entries' } : table
  const empty = table.subject ? 'absent' : 'nothing'
  function describeState(cell: HistoryCell): string {
    if (cell.isDown) return 'down'
    return cell.isUnreadable
      ? "couldn't be read"
      : formatState(cell, spelledOut, symbols).join(' and ') || empty
  }
  const rows = texts.map(({ time, omission, captions, errors, verdict }, index) => {
    const cells = (table.rows[index]?.cells ?? []).map(
      (cell) =>
        describeState(cell) + (cell.errors.some(({ kind }) => kind === 'blamed') ? ' (at fault)' : ''),
    )
    const states = [...groupBy(table.nodes, (node) => cells[table.nodes.indexOf(node)])].map(
      ([text, nodes]) => `${listNodes(nodes)}: ${text}.`,
    )
    const clauses = [
      isInMs(table.rows[index]?.at ?? 0) ? `At ${time} ms` : `At ${time}`,
      joinPhrases([...captions, ...errors]),
    ]
    const sentences = `${clauses.filter(Boolean).join(', ').replace(/\.?$/, '.')} ${states.join(' ')}`
    return [omission, sentences, verdict].flatMap((line) => (line ? hardWrap(line, width) : []))
  })
  const withoutGlyphs = table.rows.map((row) => ({
    ...row,
    cells: row.cells.filter(({ isDown, isUnreadable }) => !isDown && !isUnreadable),
    cutBefore: [],
  }))
  const legend = listLegend({ ...spelledOut, rows: withoutGlyphs }, symbols)
  return { header: renderSubject(table, width), rows, legend: renderLegend(legend, style) }
}

function renderSubject(table: History, width: number): string[] {
  const sentence = describeSubject(table)
  return sentence === undefined ? [] : hardWrap(sentence, width)
}

function renderLegend(entries: string[], { width, paint }: RenderOptions): string[] {
  const items = entries.map((entry) => (measureWidth(entry) > width ? entry : makeNonBreaking(entry)))
  return entries.length === 0 ? [] : wrap(paint('quiet', items.join('   ')), width)
}
