import type { History, HistoryRow, Violation } from '../../../analysis/history/history.ts'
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
} from '../../format/text.ts'
import { getCheckBadge } from '../../wording/check-wording.ts'
import { listCaptions, maxSmallTableNodes } from './captions.ts'
import {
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

/** Startup has no time of its own, and a paused cluster can skip whole days. */
const isInMs = (at: number) => at >= 0 && at < 2 * 86_400_000

/** A row's text, before any layout. `errors` are those that the previous row didn't have. */
export type RowText = {
  time: string
  omission: string | undefined
  cells: string[][]
  captions: string[]
  errors: string[]
  verdict: string | undefined
}

export function listRowTexts(table: History, symbols: Symbols): RowText[] {
  return table.rows.map((row, index) => ({
    time: isInMs(row.at) ? String(Math.round(row.at)) : formatExactTime(row.at),
    omission:
      row.omitted &&
      `(${pluralize(row.omitted.count, row.omitted.isRepeat ? 'repeated row' : 'row')} left out)`,
    cells: row.cells.map((cell) => formatCell(cell, table, symbols)),
    captions: listCaptions(row, table),
    errors: describeNewErrors(row, table.rows[index - 1], table),
    verdict: row.violation && describeViolation(row.violation, symbols),
  }))
}

/** The same heading as in the failure's report. */
function describeViolation({ rule, isStar }: Violation, symbols: Symbols): string | undefined {
  const { glyph, label } = getCheckBadge({ status: 'failed', required: !isStar }, symbols)
  return rule && `${glyph || label} ${sanitize(rule)}`
}

function layOutColumns(table: History, { paint, symbols }: Omit<RenderOptions, 'width'>) {
  const { nodes, rows } = table
  const texts = listRowTexts(table, symbols)
  const hasNames = nodes.length <= maxSmallTableNodes
  const gap = hasSymbols(table) ? ' ' : '  '
  const timeWidth = Math.max('ms'.length, ...texts.map(({ time }) => time.length))
  const widths = nodes.map((node, column) => {
    const lines = texts.flatMap(({ cells }) => cells[column] ?? [])
    return Math.max(hasNames ? node.length : 1, ...lines.map(measureWidth))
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

  return { texts, hasNames, timeWidth, joinCells, tableWidth: measureWidth(joinCells('', [], [])) }
}

/** The columns that the times and the cells take, without the captions. */
export function measureCells(table: History): number {
  return layOutColumns(table, { paint: paintPlain, symbols: unicodeSymbols }).tableWidth
}

export function renderHistory(table: History, style: RenderOptions, view: HistoryView = {}): HistoryText {
  const { width, paint, symbols } = style
  const { nodes, rows } = table
  const { texts, hasNames, timeWidth, joinCells, tableWidth } = layOutColumns(table, style)
  if (symbols === screenReaderSymbols || tableWidth > width) return renderAsSentences(table, texts, style)
  const captionWidth = width - tableWidth - 2
  const isBeside = captionWidth >= minCaptionWidth
  const indent = ' '.repeat(timeWidth + 2)

  function renderRow(text: RowText, index: number): string[] {
    const { time, omission, verdict } = text
    const row = rows[index] as HistoryRow
    const cells = text.cells.map((lines, column) =>
      lines.map((line, number) => {
        // The node's own entries may well be right.
        if (number === 0 && row.cells[column]?.errors.length)
          return line.slice(0, -1) + paint('bad', symbols.failed)
        if (line === symbols.empty) return paint('quiet', line)
        return index === 0 || texts[index - 1]?.cells[column]?.includes(line) ? line : paint('title', line)
      }),
    )
    const beside = isBeside ? renderCaption(text, { ...style, width: captionWidth }) : []
    const above = isBeside ? [] : renderCaption(text, { ...style, width: width - indent.length })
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
      ...(verdict ? wrap(paint(row.violation?.isStar ? 'warn' : 'bad', verdict), width) : []),
    ]
  }

  // One-character columns have room for the names of only the first and last nodes.
  const lastNode = nodes.at(-1) ?? ''
  const names = nodes.map((node) => (node === view.selectedNode ? paint('selected', node) : node))
  const heading = hasNames
    ? joinCells('ms', names, []).trimEnd()
    : `${'ms'.padStart(timeWidth)}  ${nodes[0]}`.padEnd(tableWidth - lastNode.length) + lastNode
  return {
    header: [...renderSubject(table, width), paint('strong', heading)],
    rows: texts.map(renderRow),
    legend: renderLegend(listLegend({ ...table, rows: rows.slice(0, view.revealedRows) }, symbols), style),
  }
}

/** All of a history's lines, for printing. */
export function renderWholeHistory(table: History, style: RenderOptions): string[] {
  const { header, rows, legend } = renderHistory(table, style)
  return [...header, ...rows.flat(), ...legend]
}

/** The phrases share a line if they fit, and otherwise each starts its own. */
function renderCaption({ captions, errors }: RowText, { width, paint }: RenderOptions): string[] {
  const phrases = [...captions, ...errors.map((error) => paint('bad', error))]
  const joined = phrases.join('; ')
  return measureWidth(joined) <= width ? [joined] : phrases.flatMap((phrase) => wrap(phrase, width))
}

/** For a screen reader, or a terminal that is too narrow for the columns. Nodes in the same state are named together. */
function renderAsSentences(table: History, texts: RowText[], style: RenderOptions): HistoryText {
  const { symbols, width } = style
  const spelledOut: History = hasSymbols(table) ? { ...table, cellKind: 'entries' } : table
  const empty = table.subject ? 'absent' : 'nothing'
  const rows = texts.map(({ time, omission, captions, errors, verdict }, index) => {
    const cells = (table.rows[index]?.cells ?? []).map((cell) =>
      cell.isDown ? 'down' : formatState(cell, spelledOut, symbols).join(' and ') || empty,
    )
    const states = [...groupBy(table.nodes, (node) => cells[table.nodes.indexOf(node)])].map(
      ([text, nodes]) => `${listNodes(nodes)}: ${text}.`,
    )
    const clauses = [
      isInMs(table.rows[index]?.at ?? 0) ? `At ${time} ms` : `At ${time}`,
      [...captions, ...errors].join('; '),
    ]
    const sentences = `${clauses.filter(Boolean).join(', ')}. ${states.join(' ')}`
    return [omission, sentences, verdict].flatMap((line) => (line ? wrap(line, width) : []))
  })
  const withoutGlyphs = table.rows.map((row) => ({
    ...row,
    cells: row.cells.filter(({ isDown }) => !isDown),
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
  return entries.length === 0 ? [] : wrap(paint('quiet', entries.map(makeNonBreaking).join('   ')), width)
}
