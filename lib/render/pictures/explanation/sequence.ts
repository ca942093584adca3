import { formatColumnTime } from '../../../common/format.ts'
import { isWrongEvent } from '../../../report/blame.ts'
import type { Arrow, ExplainedEvent, NodeChange, Picture } from '../../../report/explanation.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, wrapSentence } from '../../format/text.ts'
import { describeDelivery } from '../../wording/arrow.ts'
import { renderComparison } from './comparison.ts'
import { createRow, fitLine, toOneLine } from './row.ts'

/** The pointer and the time. */
const gutter = 12
const minColumnWidth = 11
const maxColumnWidth = 38
/** Enough for most message types. */
const minLabelWidth = 9

/** The column of each node's lifeline. It's empty if the events are drawn as a list. */
export type Lifelines = Map<string, number>

/** One node needs no lifelines, and too many don't leave room for labels. */
export function placeLifelines(nodes: string[], { width, symbols }: RenderOptions): Lifelines {
  const spacing = Math.min(maxColumnWidth, Math.floor((width - gutter) / (nodes.length - 0.2)))
  const isDrawn = nodes.length > 1 && spacing >= minColumnWidth && symbols.rule !== ''
  return new Map(isDrawn ? nodes.map((node, index) => [node, gutter + index * spacing]) : [])
}

export function renderLifelineHeader(lifelines: Lifelines, style: RenderOptions): string[] {
  const row = createRow(style)
  for (const [node, column] of lifelines) row.put(column, node, 'strong')
  return lifelines.size === 0 ? [] : [row.render()]
}

type Row = ReturnType<typeof createRow>

function startRow(lifelines: Lifelines, style: RenderOptions): Row {
  const row = createRow(style)
  for (const column of lifelines.values()) row.put(column, style.symbols.axis.vertical, 'quiet')
  return row
}

function putTime(row: Row, at: number, isSelected: boolean, { symbols }: RenderOptions): void {
  row.put(
    0,
    `${(isSelected && symbols.pointer) || ' '}${formatColumnTime(at).padStart(gutter - 4)}`,
    isSelected ? 'title' : 'quiet',
  )
}

/** The rows of one event: its arrow or its sentence, and then what it changed. */
export function renderEvent(
  event: ExplainedEvent,
  lifelines: Lifelines,
  isSelected: boolean,
  style: RenderOptions,
): string[] {
  const { width, symbols } = style
  const { arrow, node = '', kind, comparison } = event
  const rows: Row[] = []
  /** Where the last row's free space starts. */
  let free = width
  const addRow = () => {
    const row = startRow(lifelines, style)
    rows.push(row)
    return row
  }
  /** Text goes beside its node's lifeline if it fits on one line there, and otherwise gets the full width. */
  function addText(text: string, column: number | undefined, glyph: string, tone: Tone | undefined): void {
    const { start, glyphColumn } = placeText(measureWidth(text), column, width)
    const parts = wrapSentence(text, width - start)
    const hidesLifelines = parts.length > 1 && lifelines.size > 0
    // At the left edge, a request's glyph would seem to belong to the first node.
    const isInOtherLane = kind === 'client' && glyphColumn !== column && column !== gutter
    for (const [index, part] of parts.entries()) {
      const row = hidesLifelines ? createRow(style) : startRow(lifelines, style)
      rows.push(row)
      const end = start + measureWidth(part)
      row.put(start - 1, end < width ? ` ${part} ` : ` ${part}`, tone)
      if (index === 0 && !isInOtherLane) row.put(glyphColumn, glyph, isWrongEvent(event) ? 'bad' : 'accent')
      free = hidesLifelines ? width : Math.max(end, glyphColumn) + 2
    }
  }

  const ends = arrow && [arrow.from, arrow.to].flatMap((end) => lifelines.get(end) ?? [])
  const isDrawn = arrow && ends?.length === 2 && arrow.from !== arrow.to
  if (isDrawn) free = drawArrow(addRow, arrow, ends as [number, number], isSelected, style)
  if (!isDrawn || arrow.remark) {
    const glyphs = {
      missing: symbols.failed,
      error: symbols.failed,
      client: lifelines.size > 0 ? symbols.network.origin : '',
      fault: '',
      timer: '',
      note: '',
      message: '',
    }
    const tone = getTextTone(event, isSelected)
    // A remark is about both ends of its arrow, so it runs across the diagram.
    addText(
      toOneLine((isDrawn && arrow.remark) || event.text),
      isDrawn ? undefined : lifelines.get(node),
      glyphs[kind],
      tone,
    )
  }
  for (const change of event.changes) {
    const column = lifelines.get(change.node)
    const text = describeChange(change, column === undefined && change.node !== node)
    const start = Math.max(free, (column ?? 0) + 2)
    // Beside another node's lifeline, it would read as that node's state.
    const isOwnSpace = [...lifelines.values()].every(
      (other) => other <= (column ?? Infinity) || other > start,
    )
    if (isOwnSpace && start + measureWidth(text) < width) {
      rows.at(-1)?.put(start - 1, ` ${text} `, 'accent')
      free = start + measureWidth(text) + 2
    } else
      addText(
        column !== undefined && column + 2 + measureWidth(text) > width ? describeChange(change, true) : text,
        column,
        '',
        'accent',
      )
  }
  putTime(rows[0] as Row, event.at, isSelected, style)
  const table = comparison ? renderComparison(comparison, { ...style, width: width - gutter + 2 }) : []
  return [...rows.map((row) => row.render()), ...table.map((line) => ' '.repeat(gutter - 2) + line)]
}

/** To the right of the lifeline at `column`, or else to its left, or else at the diagram's left edge. */
function placeText(size: number, column: number | undefined, width: number) {
  if (column !== undefined) {
    if (column + 2 + size <= width) return { start: column + 2, glyphColumn: column }
    if (column - 1 - size >= gutter) return { start: column - 1 - size, glyphColumn: column }
  }
  return { start: gutter, glyphColumn: gutter - 2 }
}

const describeChange = ({ node, text, isVariable }: NodeChange, namesNode: boolean) =>
  toOneLine(namesNode ? `${node}${isVariable ? ':' : ''} ${text}` : text)

/** Returns the first free column after the arrow. A label that doesn't fit on the arrow goes beside it. */
function drawArrow(
  addRow: () => Row,
  arrow: Arrow,
  [from, to]: [number, number],
  isSelected: boolean,
  { symbols, width }: RenderOptions,
): number {
  const row = addRow()
  const left = Math.min(from, to)
  const right = Math.max(from, to)
  const { arrivals, lost } = symbols.network
  const tone = arrow.outcome === 'dropped' ? 'bad' : isSelected ? 'strong' : undefined
  const head = [from < to ? arrivals.right : arrivals.left, ...(arrow.outcome === 'dropped' ? [lost] : [])]
  row.put(
    left + 1,
    (arrow.outcome === 'in-flight' ? symbols.dashed : symbols.rule).repeat(right - left - 1),
    tone,
  )
  if (from < to) row.put(right - head.length, head.join(''), tone)
  else row.put(left + 1, head.toReversed().join(''), tone)

  const room = { on: right - left - 2 - head.length, after: width - right, before: left - gutter }
  const { on = '', after = '', before = '', below } = placeLabel(arrow, room, symbols.ellipsis)
  row.put(left + 1 + (from < to ? 1 : head.length), on, tone)
  row.put(left - measureWidth(before), before, tone)
  row.put(right + 1, right + measureWidth(after) < width ? after : after.trimEnd(), tone)
  if (below) addRow().put(Math.max(0, Math.min(left + 1, width - measureWidth(below))), below, tone)
  return below ? width : right + 1 + Math.max(1, measureWidth(after))
}

type LabelPlace = 'on' | 'after' | 'before'

/** Shortens the label if it must, but not the delivery, which says why a message was dropped. */
function placeLabel(
  arrow: Arrow,
  room: Record<LabelPlace, number>,
  ellipsis: string,
): Partial<Record<LabelPlace | 'below', string>> {
  const pad = (...parts: string[]) => ` ${parts.filter(Boolean).join(' ')} `
  const findPlace = (text: string, places: LabelPlace[]) =>
    places.find((place) => measureWidth(text) <= room[place])
  const label = toOneLine(arrow.label)
  const delivery = describeDelivery(arrow)
  const full = pad(label, delivery)
  const fullPlace = findPlace(full, ['on', 'after', 'before'])
  const deliveryPlace = delivery && findPlace(pad(delivery), ['after', 'before'])
  if (fullPlace === 'on') return { on: full }
  if (deliveryPlace && (!fullPlace || findPlace(pad(label), ['on'])))
    return { on: pad(fitLine(label, room.on - 2, ellipsis)), [deliveryPlace]: pad(delivery) }
  if (fullPlace) return { [fullPlace]: full }
  const labelRoom = room.on - measureWidth(pad(delivery)) - (delivery ? 1 : 0)
  if (labelRoom >= minLabelWidth || !delivery)
    return { on: pad(fitLine(label, labelRoom, ellipsis), delivery) }
  return { on: pad(fitLine(label, room.on - 2, ellipsis)), below: pad(delivery) }
}

/** What each node had when the check failed. */
export function renderOutcome(
  { outcome }: Picture & { kind: 'sequence' },
  lifelines: Lifelines,
  style: RenderOptions,
): string[] {
  if (outcome === undefined || lifelines.size === 0) return []
  const row = startRow(lifelines, style)
  let overflow: Row | undefined
  putTime(row, outcome.at, false, style)
  for (const { node, text, isWrong } of outcome.states) {
    const column = lifelines.get(node) ?? 0
    if (isWrong) row.put(column, style.symbols.failed, 'bad')
    const end = [...lifelines.values()].find((other) => other > column) ?? style.width
    const tone = isWrong ? 'bad' : undefined
    const line = toOneLine(text)
    const [first, second] = wrapSentence(line, end - column - 2)
    // A narrow lane would cut off even a short value, so the value gets a second row if it fits there.
    if (`${first} ${second}` === line) {
      overflow ??= createRow(style)
      row.put(column + 1, ` ${first}`, tone)
      overflow.put(column + 1, ` ${second}`, tone)
    } else row.put(column + 1, fitLine(` ${line}`, end - column - 1, style.symbols.ellipsis), tone)
  }
  return overflow ? [row.render(), overflow.render()] : [row.render()]
}

function getTextTone(event: ExplainedEvent, isSelected: boolean): Tone | undefined {
  if (isWrongEvent(event)) return 'bad'
  if (event.kind === 'fault') return 'warn'
  return isSelected ? 'strong' : undefined
}
