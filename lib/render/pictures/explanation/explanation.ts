import { sum } from '../../../common/collections.ts'
import { isGoFile } from '../../../common/language.ts'
import type { Explanation, NodeChange } from '../../../report/explanation.ts'
import type { Diagnosis } from '../../../report/report.ts'
import { describeUnusualData } from '../../../report/unusual-data.ts'
import { paintCodeSpans } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { attachUnits, sanitize, truncateStart, wrap, wrapIndented } from '../../format/text.ts'
import { findFirstVisibleRow, renderCalls } from './calls.ts'
import { renderFigure } from './figures.ts'
import { type EventBlock, fitEvents } from './fit-events.ts'
import { renderRule, toOneLine } from './row.ts'
import { placeLifelines, renderEvent, renderLifelineHeader, renderOutcome } from './sequence.ts'
import { renderSlip } from './slip.ts'

/** The share of the rows that the code may take before the events get any. */
const codeShare = 0.6
const minCodeRows = 8
/** The rows that the code keeps when the deciding events need the others. */
const guaranteedCodeRows = 4
/** The headline stands on its own, so a short view leaves out the check's name. */
const minTitledRows = 24
const maxPrintedFunctionLines = 40

type Layout = {
  /** A view that states the failure in its own words leaves out the headline. */
  hasHeadline?: boolean
  selected?: number | undefined
  height?: number | undefined
  /** Gives the whole height to the code. */
  isZoomed?: boolean | undefined
}

/** An explanation whose code scrolls. `draw` takes the first visible one of the `codeRows`. */
type ScrollingExplanation = {
  codeRows: number
  visibleRows: number
  openingRow: number
  draw(top: number): string[]
}

/** The headline, the picture, the selected event's code and the likely cause. */
export function renderExplanation(
  explanation: Explanation,
  style: RenderOptions,
  layout: Layout = {},
): string[] {
  const { draw, openingRow } = layOutExplanation(explanation, style, layout)
  return draw(openingRow)
}

/**
 * With a `height`, the events that matter least give way, and the code scrolls in the remaining rows. Selecting another
 * event never moves the parts.
 */
export function layOutExplanation(
  explanation: Explanation,
  style: RenderOptions,
  { selected = explanation.opensOn, height = Infinity, hasHeadline = true, isZoomed = false }: Layout,
): ScrollingExplanation {
  const { paint, symbols } = style
  const { isBlocked } = explanation
  const isPrinted = height === Infinity
  const calls = explanation.events[selected]?.calls ?? []
  const hasCode = isPrinted ? calls.length > 0 : explanation.events.some((event) => event.calls)
  const cause = isZoomed ? [] : renderCause(explanation.cause, style)
  const eventPane = isZoomed
    ? { rows: [], omitted: '' }
    : renderEventPane(explanation, style, { selected, height, hasHeadline, hasCode, causeRows: cause.length })

  const room = Math.max(0, height - eventPane.rows.length - 1 - cause.length)
  let code = renderCalls(calls, isZoomed ? { ...style, unfoldsCode: true } : style, {
    maxFunctionLines: isPrinted && !isZoomed ? maxPrintedFunctionLines : Infinity,
    isBlocked,
  })
  if (code.length > room && !isZoomed) code = renderCalls(calls, style, { isCompact: true, isBlocked })
  const scrolls = code.length > room && room > 0
  const visibleRows = scrolls ? room - 1 : Math.min(room, code.length)

  function renderCorner(top: number): string {
    if (eventPane.omitted) return paint('accent', eventPane.omitted)
    // A screen names the program's file elsewhere, but a Go program often has several.
    const { file: onTop = '' } = code[top] ?? {}
    const file = isPrinted ? calls[0]?.keyLine.file : isGoFile(onTop) && onTop
    return file ? paint('quiet', truncateStart(toOneLine(file), style.width >> 1, symbols.ellipsis)) : ''
  }

  function draw(top: number): string[] {
    const corner = renderCorner(top)
    // The second call's own title takes over once it has scrolled out of view.
    const title = code[Math.max(0, top - 1)]?.title ?? (hasCode ? 'No code for this event' : '')
    const lines = [...eventPane.rows]
    if (title || corner) lines.push(renderRule(title && paint('strong', title), corner, style))
    lines.push(...code.slice(top, top + visibleRows).map(({ text }) => text))
    const below = code.length - top - visibleRows
    if (scrolls) lines.push(renderScrollRule(visibleRows > 0 ? { above: top, below } : {}, isZoomed, style))
    if (hasCode && !isPrinted && cause.length > 0) while (lines.length < height - cause.length) lines.push('')
    lines.push(...cause)
    return lines.length <= height ? lines : [...lines.slice(0, height - 1), symbols.ellipsis]
  }
  return { codeRows: code.length, visibleRows, openingRow: findFirstVisibleRow(code, visibleRows), draw }
}

function renderScrollRule({ above = 0, below = 0 }, isZoomed: boolean, style: RenderOptions): string {
  const parts = [
    above > 0 && `${above} above (PgUp)`,
    below > 0 && `${below} more (PgDn)`,
    !isZoomed && 'full screen (z)',
  ]
  const text = parts.filter(Boolean).join('  ')
  return renderRule(
    '',
    style.paint('accent', truncateStart(text, style.width - 3, style.symbols.ellipsis)),
    style,
  )
}

type EventPaneLayout = {
  selected: number
  height: number
  hasHeadline: boolean
  hasCode: boolean
  causeRows: number
}

/** Everything above the code. `omitted` counts the events that had no room. */
function renderEventPane(
  explanation: Explanation,
  style: RenderOptions,
  { selected, height, hasHeadline, hasCode, causeRows }: EventPaneLayout,
): { rows: string[]; omitted: string } {
  const { picture, events, opensOn } = explanation
  const lifelines = placeLifelines(picture.kind === 'sequence' ? picture.nodes : [], style)
  const outcome = picture.kind === 'sequence' ? renderOutcome(picture, lifelines, style) : []
  const blocks = events.map((event, index): EventBlock => {
    const render = (changes: NodeChange[], arrow = event.arrow) => [
      ...renderEvent(
        { ...event, changes, arrow },
        lifelines,
        index === selected && (hasCode || height < Infinity),
        style,
      ),
      ...(index === events.length - 1 ? outcome : []),
    ]
    // A timer's event says nothing without its variables.
    return {
      event,
      full: render(event.changes),
      brief: render(event.changes.filter(({ isVariable }) => !isVariable || event.kind === 'timer')),
      bare: event.arrow?.outcome === 'dropped' ? render([], { ...event.arrow, remark: undefined }) : [],
    }
  })
  const head = [
    ...renderUnusualData(explanation.cause, style),
    ...renderSlip(explanation.slip, style),
    ...(hasHeadline ? renderHeadline(explanation, explanation.isStar || height >= minTitledRows, style) : []),
    ...renderLifelineHeader(lifelines, style),
  ]
  const tallest = Math.max(...blocks.map(({ full }) => full.length))
  const openingCode = height < Infinity ? renderCalls(events[opensOn]?.calls ?? [], style) : []
  const codeRows = hasCode
    ? Math.min(Math.floor(height * codeShare), Math.max(minCodeRows, openingCode.length))
    : 0
  const room = height - head.length - causeRows - 1 - codeRows
  const figure = cropFigure(renderFigure(picture, style), room - tallest + Math.ceil(codeRows / 2), style)
  const allRows = sum(blocks.map(({ full }) => full.length))
  // Seeing every event at once is worth a few lines of code, and more so if a likely cause names the bug.
  const spareCodeRows = explanation.cause ? 4 : 2
  const slack = hasCode && picture.kind === 'sequence' ? spareCodeRows : 0
  const usualRows =
    allRows <= room - figure.length + slack
      ? allRows
      : Math.min(allRows, Math.max(room - figure.length + slack / 2, tallest))
  const deciding = blocks.filter(({ event }, index) => event.priority === 0 && index !== opensOn)
  const decidingRows = sum(deciding.map(({ brief }) => brief.length)) + (blocks[opensOn]?.full.length ?? 0)
  const maxRows = room - figure.length + Math.max(0, codeRows - guaranteedCodeRows)
  const eventRows = Math.max(usualRows, Math.min(decidingRows, maxRows))
  const { rows, omitted } = fitEvents(blocks, { selected, opensOn, height: eventRows }, style)
  return { rows: [...head, ...figure, ...rows], omitted }
}

export function renderHeadline(
  { title, headline, isStar }: Explanation,
  hasTitle: boolean,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const [glyph, tone] = isStar ? ([symbols.noStar, 'warn'] as const) : ([symbols.failed, 'bad'] as const)
  if (!hasTitle || title === '')
    return wrapIndented(
      paint(tone, `${glyph} `),
      paintCodeSpans(attachUnits(sanitize(headline)), paint),
      width,
    )
  return [
    ...wrapIndented(paint(tone, `${glyph} `), paint('strong', paint(tone, sanitize(title))), width),
    ...wrapIndented('  ', paintCodeSpans(attachUnits(sanitize(headline)), paint), width),
  ]
}

/** The explanation without its picture and code. */
export function renderExplanationSummary(explanation: Explanation, style: RenderOptions): string[] {
  return [
    ...renderUnusualData(explanation.cause, style),
    ...renderSlip(explanation.slip, style),
    ...renderHeadline(explanation, true, style),
    ...renderCause(explanation.cause, style),
  ]
}

type Cause = Pick<Diagnosis, 'title' | 'fix' | 'unusualData'>

/** Goes above the failure. It's empty for any other cause. */
export function renderUnusualData(cause: Cause | undefined, { paint, width }: RenderOptions): string[] {
  if (cause?.unusualData === undefined) return []
  return [
    ...wrap(paint('strong', sanitize(describeUnusualData(cause.unusualData))), width),
    ...wrap(
      `${paint('warn', 'Usual fix:')} ${paintCodeSpans(attachUnits(sanitize(cause.fix)), paint)}`,
      width,
    ),
  ]
}

/** Goes below the failure. It's empty for a cause that `renderUnusualData` shows. */
export function renderCause(cause: Cause | undefined, { paint, width }: RenderOptions): string[] {
  if (cause === undefined || cause.unusualData) return []
  return wrap(
    `${paint('warn', 'Likely cause:')} ${paint('strong', `${sanitize(cause.title)}.`)} ${paintCodeSpans(attachUnits(sanitize(cause.fix)), paint)}`,
    width,
  )
}

function cropFigure(rows: string[], room: number, { paint }: RenderOptions): string[] {
  const height = Math.max(room, 4)
  return rows.length <= height
    ? rows
    : [...rows.slice(0, height - 1), paint('quiet', `  and ${rows.length - height + 1} more rows`)]
}
