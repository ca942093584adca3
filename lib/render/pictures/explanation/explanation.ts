import { sum } from '../../../common/collections.ts'
import type { Explanation, NodeChange } from '../../../report/explanation.ts'
import type { Diagnosis } from '../../../report/report.ts'
import { describeUnusualData } from '../../../report/unusual-data.ts'
import { paintCodeSpans } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { sanitize, truncateStart, wrap, wrapIndented } from '../../format/text.ts'
import { renderExcerpt } from './code.ts'
import { renderFigure } from './figures.ts'
import { type EventBlock, fitEvents } from './fit-events.ts'
import { renderRule, toOneLine } from './row.ts'
import { placeLifelines, renderEvent, renderLifelineHeader, renderOutcome } from './sequence.ts'
import { renderSlip } from './slip.ts'

/** The rows that the code gets before the events get any. */
const minCodeRows = 8
/** The headline stands on its own, so a short view leaves out the check's name. */
const minTitledRows = 24
const printedCodeRows = 8

/** A view that states the failure in its own words leaves out the headline. */
type Layout = { hasHeadline?: boolean; selected?: number | undefined; height?: number | undefined }

/**
 * The headline, the picture, the selected event's code and the likely cause. With a `height`, the events that matter
 * least give way, and the code takes the remaining rows. Selecting another event never moves the parts.
 */
export function renderExplanation(
  explanation: Explanation,
  style: RenderOptions,
  { selected = explanation.opensOn, height = Infinity, hasHeadline = true }: Layout = {},
): string[] {
  const { picture, events, opensOn } = explanation
  const { paint, symbols } = style
  const lifelines = placeLifelines(picture.kind === 'sequence' ? picture.nodes : [], style)
  const hasCode = events.some(({ code }) => code)
  const outcome = picture.kind === 'sequence' ? renderOutcome(picture, lifelines, style) : []
  const blocks = events.map((event, index): EventBlock => {
    const render = (changes: NodeChange[]) => [
      ...renderEvent(
        { ...event, changes },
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
    }
  })
  const head = [
    ...renderUnusualData(explanation.cause, style),
    ...renderSlip(explanation.slip, style),
    ...(hasHeadline ? renderHeadline(explanation, explanation.isStar || height >= minTitledRows, style) : []),
    ...renderLifelineHeader(lifelines, style),
  ]
  const cause = renderCause(explanation.cause, style)
  const tallest = Math.max(...blocks.map(({ full }) => full.length))
  const room = height - head.length - cause.length - 1 - (hasCode ? minCodeRows : 0)
  const figure = cropFigure(
    renderFigure(picture, style),
    room - tallest + (hasCode ? minCodeRows - 3 : 0),
    style,
  )
  const allRows = sum(blocks.map(({ full }) => full.length))
  // Seeing every event at once is worth a few lines of code, and more so if a likely cause names the bug.
  const slack = hasCode && picture.kind === 'sequence' ? (explanation.cause ? 4 : 2) : 0
  const eventRows =
    allRows <= room - figure.length + slack
      ? allRows
      : Math.min(allRows, Math.max(room - figure.length + slack / 2, tallest))
  const { rows, omitted: hidden } = fitEvents(blocks, { selected, opensOn, height: eventRows }, style)
  const code = events[selected]?.code
  const codeRows =
    height === Infinity
      ? printedCodeRows
      : height - head.length - figure.length - eventRows - 1 - cause.length
  const excerpt = code && codeRows > 0 ? renderExcerpt(code, codeRows, style) : []
  const padding =
    hasCode && height < Infinity && cause.length > 0 ? Math.max(0, codeRows - excerpt.length) : 0
  // A screen has the file's name elsewhere, and can open it.
  const file = height === Infinity ? toOneLine(code?.lines.find(({ rank }) => rank === 0)?.file ?? '') : ''
  const corner = hidden
    ? paint('accent', hidden)
    : file && paint('quiet', truncateStart(file, style.width >> 1, symbols.ellipsis))
  const rule =
    hasCode || hidden ? [renderRule(paint('strong', toOneLine(code?.title ?? '')), corner, style)] : []
  const lines = [
    ...head,
    ...figure,
    ...rows,
    ...rule,
    ...excerpt,
    ...Array<string>(padding).fill(''),
    ...cause,
  ]
  return lines.length <= height ? lines : [...lines.slice(0, height - 1), symbols.ellipsis]
}

function renderHeadline(
  { title, headline, isStar }: Explanation,
  hasTitle: boolean,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const [glyph, tone] = isStar ? ([symbols.noStar, 'warn'] as const) : ([symbols.failed, 'bad'] as const)
  if (!hasTitle)
    return wrapIndented(paint(tone, `${glyph} `), paintCodeSpans(sanitize(headline), paint), width)
  return [
    ...wrapIndented(paint(tone, `${glyph} `), paint('strong', paint(tone, sanitize(title))), width),
    ...wrapIndented('  ', paintCodeSpans(sanitize(headline), paint), width),
  ]
}

type Cause = Pick<Diagnosis, 'title' | 'fix' | 'unusualData'>

/** Goes above the failure. It's empty for any other cause. */
export function renderUnusualData(cause: Cause | undefined, { paint, width }: RenderOptions): string[] {
  if (cause?.unusualData === undefined) return []
  return [
    ...wrap(paint('strong', sanitize(describeUnusualData(cause.unusualData))), width),
    ...wrap(`${paint('warn', 'Usual fix:')} ${paintCodeSpans(sanitize(cause.fix), paint)}`, width),
  ]
}

/** Goes below the failure. It's empty for a cause that `renderUnusualData` shows. */
export function renderCause(cause: Cause | undefined, { paint, width }: RenderOptions): string[] {
  if (cause === undefined || cause.unusualData) return []
  return wrap(
    `${paint('warn', 'Likely cause:')} ${paint('strong', `${sanitize(cause.title)}.`)} ${paintCodeSpans(sanitize(cause.fix), paint)}`,
    width,
  )
}

function cropFigure(rows: string[], room: number, { paint }: RenderOptions): string[] {
  const height = Math.max(room, 4)
  return rows.length <= height
    ? rows
    : [...rows.slice(0, height - 1), paint('quiet', `  and ${rows.length - height + 1} more rows`)]
}
