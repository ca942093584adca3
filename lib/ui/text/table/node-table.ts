import type { RenderOptions } from '../../format/render-options.ts'
import type { TableColumn, TableData } from '../../format/table.ts'
import { measureWidth, truncate } from '../../format/text.ts'
import { formatClockSkew } from '../../models/cluster/active-faults.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { healthAt, listRunningNodes } from '../../models/cluster/propagation.ts'
import { countTraffic } from '../../models/cluster/traffic.ts'
import type { NodeRow } from '../../models/table/node-rows.ts'
import type { PropagationModel, TableCursor } from '../../models/table/table-model.ts'
import { paintSpans, styleCell } from './cells.ts'
import { type PropagationLayout, sumWidths } from './column-layout.ts'

export const expectedHeading = 'expected'

type TableContext = RenderOptions & {
  network: NetworkView
  model: PropagationModel
  layout: PropagationLayout
  cursor: TableCursor
}

/** The expected state, the visible rows, and the column totals of all running nodes. */
export function buildNodeTable(rows: NodeRow[], context: TableContext): TableData {
  const { layout, model, paint } = context
  const body = rows.map((row) =>
    typeof row === 'string'
      ? [formatNodeLabel(row, context), ...formatCells(row, context), ...formatCounters(row, context)]
      : row,
  )
  return {
    columns: [
      { heading: model.noun === 'member' ? 'observer' : 'node', width: layout.labelWidth },
      ...buildHeadings(context),
      ...layout.counters,
    ],
    rows: [
      [paint('strong', expectedHeading), ...formatExpected(context)],
      ...body,
      [paint('strong', model.totals.column), ...formatColumnTotals(context)],
    ],
    gap: 0,
  }
}

function formatExpected({ layout, model, symbols }: TableContext): string[] {
  if (layout.density === 'glyph')
    return [
      truncate(
        ` ${model.columns[model.focusColumn]?.label}: ${model.describeExpected(model.focusColumn)}`,
        sumWidths(layout.columns),
        symbols.ellipsis,
      ),
    ]
  return layout.columns.map(({ index, width }) => {
    const text = model.describeExpected(index)
    // It lines up with the cells' text if it fits.
    return truncate(measureWidth(text) < width - 3 ? `   ${text}` : ` ${text}`, width, symbols.ellipsis)
  })
}

function buildHeadings({ layout, model, cursor, symbols }: TableContext): TableColumn[] {
  const { columns, density } = layout
  if (density !== 'glyph')
    return columns.map(({ heading, width }) => ({
      heading: ` ${truncate(heading, width - 2, symbols.ellipsis)}`,
      width,
    }))

  // Labels don't fit above single glyphs, so a ruler numbers the columns and points at the selected one.
  const width = sumWidths(columns)
  const cellWidth = width / columns.length
  const selected =
    cursor.node === undefined ? -1 : columns.findIndex(({ index }) => index === model.focusColumn)
  let ruler = ''
  for (const [position, { index }] of columns.entries()) {
    const offset = position * cellWidth
    const tick = `${model.noun === 'member' ? 'n' : '#'}${index + 1}`
    const limit = position < selected ? selected * cellWidth : width
    if (position === selected) ruler = ruler.padEnd(offset) + symbols.network.arrowheads.down
    else if (index % (10 / cellWidth) === 0 && offset + tick.length <= limit)
      ruler = ruler.padEnd(offset) + tick
  }
  return [{ heading: ruler, width }]
}

function formatNodeLabel(node: string, { network, cursor, layout, paint, symbols }: TableContext): string {
  const health = healthAt(network.propagation, node, cursor.at)
  const name =
    node === cursor.node ? paint('title', layout.density === 'glyph' ? symbols.pointer + node : node) : node
  const skew = formatClockSkew(network, node, cursor.at)
  return [name, health !== 'up' && paint('bad', symbols.network[health]), skew && paint('warn', skew)]
    .filter(Boolean)
    .join(' ')
}

function formatCells(
  node: string,
  { model, layout: { columns, density }, cursor, paint, symbols }: TableContext,
): string[] {
  const cells = columns.map(({ index, width }) => {
    const cell = model.getCell(node, index)
    return {
      ...styleCell(cell, { density, since: cursor.since, width: width - 2, symbols }),
      isCorrect: cell.isCorrect,
      isSelected: node === cursor.node && index === model.focusColumn,
    }
  })
  if (density !== 'glyph')
    return cells.map(({ glyph, label, tone, isCorrect, isSelected }) => {
      const isWrong = tone === 'alarm' || tone === 'bad'
      const suffix = label && ` ${label}`
      if (isSelected) return paint(isWrong ? 'alarm' : 'selected', `[${glyph}${suffix}]`)
      if (isWrong) return ` ${paint('bad', glyph + suffix)}`
      return ` ${paintSpans(
        [
          { tone, text: glyph },
          { tone: isCorrect ? 'good' : undefined, text: suffix },
        ],
        paint,
      )}`
    })

  return [
    paintSpans(
      cells.map(({ glyph, tone, isSelected }) => ({
        text: `${glyph} `,
        tone: isSelected ? 'selected' : tone,
      })),
      paint,
    ),
  ]
}

function formatCounters(node: string, { network, model, layout, cursor }: TableContext): string[] {
  const count = model.writtenColumns.filter((column) => model.isUpToDate(node, column)).length
  const decided = model.writtenColumns.filter((column) => !model.isUndecided?.(column))
  const total = decided.length === 0 ? '' : `${count}/${decided.length}`
  if (layout.counters.length <= 1) return [total]
  const { sent, duplicates } = countTraffic(network, node, cursor.at)
  // Six digits would run into the previous column.
  const abbreviate = (count: number) => (count < 100_000 ? `${count}` : `${Math.round(count / 1000)}k`)
  return [total, abbreviate(sent), model.sumAdds?.(node).toString() ?? abbreviate(duplicates)]
}

function formatColumnTotals({ network, model, layout, cursor, paint, symbols }: TableContext): string[] {
  const nodes = listRunningNodes(network.propagation, cursor.at)
  const totals = layout.columns.map(({ index, width }) => {
    const count = nodes.filter((node) => model.isUpToDate(node, index)).length
    if (layout.density === 'glyph') {
      const bar = symbols.levels[Math.floor((count / nodes.length) * (symbols.levels.length - 1))] ?? ''
      return (count === 0 ? '' : bar).padEnd(width)
    }
    if (!model.writtenColumns.includes(index))
      return width > ' unwritten'.length && model.noun === 'value' ? paint('quiet', ' unwritten') : ''
    if (model.isUndecided?.(index)) return paint('quiet', width > ' undecided'.length ? ' undecided' : '')
    const hasSpace = ` ${nodes.length}/${nodes.length}`.length <= width
    return paint('strong', hasSpace ? ` ${count}/${nodes.length}` : ` ${count}`)
  })
  return layout.density === 'glyph' ? [paint('accent', totals.join(''))] : totals
}
