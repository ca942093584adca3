import type { History, HistoryRow } from '../../../analysis/history/history.ts'
import { groupBy } from '../../../common/collections.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { screenReaderSymbols } from '../../format/symbols.ts'
import { makeNonBreaking, measureWidth, padEnd, pluralize, wrap } from '../../format/text.ts'
import { listCaptions, maxSmallTableNodes } from './captions.ts'
import { formatCell, hasSymbols, listLegend } from './cells.ts'

/** `rows` has the lines of each of the table's rows, so that a player can reveal them one at a time. */
type TableText = { header: string[]; rows: string[][]; legend: string[] }

/** With less room beside the cells, a caption goes on a line of its own, above them. */
const minCaptionWidth = 18

/** The legend covers only the first `revealedRows`. */
export function renderHistory(table: History, style: RenderOptions, revealedRows = Infinity): TableText {
  const { width, paint, symbols } = style
  const { nodes, rows } = table
  const texts = rows.map(({ cells }) => cells.map((cell) => formatCell(cell, table, symbols)))
  const isLarge = nodes.length > maxSmallTableNodes
  const gap = hasSymbols(table) ? ' ' : '  '
  const timeWidth = Math.max('ms'.length, ...rows.map((row) => formatRowTime(row).length))
  const widths = nodes.map((node, column) => {
    const lines = texts.flatMap((cells) => cells[column] ?? [])
    return Math.max(isLarge ? 1 : node.length, ...lines.map(measureWidth))
  })
  const everCut = new Set(rows.flatMap(({ cutBefore }) => cutBefore))

  function joinCells(time: string, cells: string[], cutBefore: string[]): string {
    const columns = nodes.map((node, column) => {
      const divider = cutBefore.includes(node) ? paint('warn', symbols.network.partition) : ' '
      return (everCut.has(node) ? divider + gap : '') + padEnd(cells[column] ?? '', widths[column] ?? 0)
    })
    return `${paint('quiet', time.padStart(timeWidth))}  ${columns.join(gap)}`
  }

  const tableWidth = measureWidth(joinCells('', [], []))
  if (symbols === screenReaderSymbols || tableWidth > width) return renderAsSentences(table, style)
  const captionWidth = width - tableWidth - 2
  const indent = ' '.repeat(timeWidth + 2)

  function renderRow(row: HistoryRow, index: number): string[] {
    const cells = (texts[index] ?? []).map((lines, column) =>
      lines.map((line) => {
        if (row.cells[column]?.errors.length) return paint('bad', line)
        if (line === symbols.empty) return paint('quiet', line)
        return texts[index - 1]?.[column]?.includes(line) ? line : paint('title', line)
      }),
    )
    const isBeside = captionWidth >= minCaptionWidth
    const beside = isBeside ? renderCaption(row, table, { ...style, width: captionWidth }) : []
    const above = isBeside ? [] : renderCaption(row, table, { ...style, width: width - indent.length })
    const time = formatRowTime(row)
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
      ...describeOmission(row).map((line) => indent + paint('quiet', line)),
      ...above.map((line, number) => (number === 0 ? timeLabel : indent) + line),
      ...lines,
    ]
  }

  // One-character columns have room for the names of only the first and last nodes.
  const lastNode = nodes.at(-1) ?? ''
  const header = isLarge
    ? `${'ms'.padStart(timeWidth)}  ${nodes[0]}`.padEnd(tableWidth - lastNode.length) + lastNode
    : joinCells('ms', nodes, []).trimEnd()
  return {
    header: [paint('strong', header)],
    rows: rows.map(renderRow),
    legend: renderLegend(listLegend({ ...table, rows: rows.slice(0, revealedRows) }, symbols), style),
  }
}

/** The phrases share a line if they fit, and otherwise each starts its own. A violation is the last one. */
function renderCaption(row: HistoryRow, table: History, { width, paint, symbols }: RenderOptions): string[] {
  const hasViolation = row.events.some(({ kind }) => kind === 'violation')
  const captions = listCaptions(row, table).map((caption, index, { length }) =>
    hasViolation && index === length - 1 ? paint('bad', `${symbols.failed} ${caption}`) : caption,
  )
  const joined = captions.join('; ')
  return measureWidth(joined) <= width ? [joined] : captions.flatMap((caption) => wrap(caption, width))
}

/** For a screen reader, or a terminal that is too narrow for the columns. Nodes in the same state are named together. */
function renderAsSentences(table: History, style: RenderOptions): TableText {
  const spelledOut: History = hasSymbols(table) ? { ...table, cellKind: 'entries' } : table
  const symbols = { ...style.symbols, empty: 'nothing', failed: '' }
  const rows = table.rows.map((row) => {
    const texts = row.cells.map((cell) =>
      cell.isDown ? 'down' : formatCell(cell, spelledOut, symbols).join(' and '),
    )
    const states = [...groupBy(table.nodes, (node) => texts[table.nodes.indexOf(node)])].map(
      ([text, nodes]) => `${nodes.length > 4 ? `${nodes.length} nodes` : nodes.join(', ')}: ${text}.`,
    )
    const caption = listCaptions(row, table).join('; ')
    return [
      ...describeOmission(row),
      ...wrap(`At ${formatRowTime(row)} ms, ${caption}. ${states.join(' ')}`, style.width),
    ]
  })
  const withoutGlyphs = table.rows.map((row) => ({
    ...row,
    cells: row.cells.filter(({ isDown }) => !isDown),
    cutBefore: [],
  }))
  const legend = listLegend({ ...spelledOut, rows: withoutGlyphs }, symbols)
  return { header: [], rows, legend: renderLegend(legend, style) }
}

function renderLegend(entries: string[], { width, paint }: RenderOptions): string[] {
  return entries.length === 0 ? [] : wrap(paint('quiet', entries.map(makeNonBreaking).join('   ')), width)
}

function describeOmission({ omittedBefore }: HistoryRow): string[] {
  return omittedBefore === 0 ? [] : [`(${pluralize(omittedBefore, 'row')} left out)`]
}

const formatRowTime = ({ at }: HistoryRow) => String(Math.round(at))
