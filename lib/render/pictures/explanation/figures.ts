import { formatBytes, formatNumber, formatObserved } from '../../../common/format.ts'
import type { Picture } from '../../../report/explanation.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, truncate } from '../../format/text.ts'
import { describeDeadline } from '../../wording/deadline.ts'
import { createRow, fitLine, toOneLine } from './row.ts'

type PictureOf<Kind> = Extract<Picture, { kind: Kind }>

const margin = 2
const measureWidest = (texts: string[]) => Math.max(0, ...texts.map(measureWidth))

/** The picture above the events. A sequence has none, because it's drawn from the events themselves. */
export function renderFigure(picture: Picture, style: RenderOptions): string[] {
  switch (picture.kind) {
    case 'sequence':
      return []
    case 'spread':
      return renderSpread(picture, style)
    case 'tally':
      return renderTally(picture, style)
    case 'tree':
      return renderTree(picture, style)
  }
}

const renderCaption = (text: string, { paint, width, symbols }: RenderOptions) =>
  paint('strong', fitLine(' '.repeat(margin) + toOneLine(text), width, symbols.ellipsis))

/** Time runs across, to scale. A row's line starts when its nodes have the value. */
function renderSpread(
  { value, record, from, to, limitAt, rows, partitions }: PictureOf<'spread'>,
  style: RenderOptions,
): string[] {
  const { symbols, width } = style
  const start = margin + measureWidest(rows.map(({ label }) => label)) + 2
  const length = symbols.span
    ? Math.max(0, width - start - measureWidest(rows.map(({ note }) => note)) - 2)
    : 0
  const toColumn = (at: number) => start + Math.round(((at - from) / (to - from || 1)) * (length - 1))
  const parts = [
    limitAt !== undefined && `${symbols.axis.vertical} is ${describeDeadline(limitAt, { from, partitions })}`,
    partitions.length > 0 && `${symbols.network.partition} is a partition`,
  ]
  // Without a timeline, there are no marks to explain.
  const caption = [`The spread of ${formatObserved({ value, record })}`, ...(symbols.span ? parts : [])]
    .filter(Boolean)
    .join(symbols.separator)
  const lines = rows.map(({ label, arrivesAt, note, isWrong }) => {
    const row = createRow(style)
    const tone = isWrong ? 'bad' : undefined
    row.put(margin, label, tone)
    if (length > 0) {
      row.put(start, symbols.empty.repeat(length), 'quiet')
      for (const partition of partitions)
        row.put(
          toColumn(partition.from),
          symbols.network.partition.repeat(toColumn(partition.to) - toColumn(partition.from) + 1),
          'quiet',
        )
      const column = toColumn(arrivesAt ?? to)
      if (arrivesAt !== undefined) row.put(column, symbols.span.repeat(start + length - column), tone)
      if (limitAt !== undefined) row.put(toColumn(limitAt), symbols.axis.vertical, 'warn')
      if (arrivesAt !== undefined) row.put(column, symbols.network.present, tone)
    }
    row.put(start + length + 1, note, tone)
    return row.render()
  })
  return [renderCaption(caption, style), ...lines]
}

function renderTally({ caption, unit, rows }: PictureOf<'tally'>, style: RenderOptions): string[] {
  const { symbols, width } = style
  const labels = rows.map(({ label }) => truncate(toOneLine(label), 24, symbols.ellipsis))
  const counts = rows.map(({ count }) => (unit === 'bytes' ? formatBytes(count) : formatNumber(count)))
  const start = margin + measureWidest(labels) + 2
  const length = symbols.span
    ? Math.max(
        0,
        Math.min(40, width - start - measureWidest(counts) - measureWidest(rows.map(({ note }) => note)) - 3),
      )
    : 0
  const most = Math.max(1, ...rows.map(({ count }) => count))
  const lines = rows.map(({ count, note }, index) => {
    const row = createRow(style)
    row.put(margin, labels[index] ?? '')
    row.put(start, symbols.span.repeat(Math.ceil((count / most) * length)), 'accent')
    row.put(start + length + 1, `${counts[index]?.padStart(measureWidest(counts))} ${toOneLine(note)}`)
    return row.render()
  })
  return [renderCaption(caption, style), ...lines]
}

/** Each row lists a node's children. Those that have children of their own get a row below it. */
function renderTree({ caption, rows }: PictureOf<'tree'>, style: RenderOptions): string[] {
  const { symbols } = style
  const lines = rows.map(({ path, depth, children, note, isWrong }) => {
    const row = createRow(style)
    const column = margin + 2 * Math.min(depth, 12)
    if (isWrong) row.put(0, symbols.failed, 'bad')
    if (depth > 0) row.put(column - 2, symbols.axis.corner, 'quiet')
    const links = children.length > 0 ? ` ${symbols.arrows.right} ${children.join(' ')}` : ''
    row.put(
      column,
      toOneLine(path.join(` ${symbols.arrows.right} `) + links + (note && `  (${note})`)),
      isWrong ? 'bad' : undefined,
    )
    return row.render()
  })
  return [renderCaption(caption, style), ...lines]
}
