import type { FailureExplanation } from '../explanation/steps.ts'
import type { NetworkView, ValueFlow } from '../network/network.ts'
import type { Tone } from '../paint.ts'
import { listHolders } from '../propagation/propagation.ts'
import type { RenderOptions } from '../render-options.ts'
import { getCheckBadge } from '../report/check-text.ts'
import { formatExactTime } from '../space-time/row.ts'
import type { Symbols } from '../symbols.ts'
import { positionToTime, type Timeline, timeToPosition } from './timeline.ts'

export type TimelineView = {
  network: NetworkView
  flow: ValueFlow
  explanation: FailureExplanation | undefined
  timeline: Timeline
  at: number
}

/**
 * Renders three lines: a sparkline of the nodes that have the value (or of messages in flight, if no value is
 * selected), a time axis with fault markers, and time labels.
 */
export function renderTimeline(view: TimelineView, style: RenderOptions): string[] {
  const { timeline, at, network, flow } = view
  const { width, paint, symbols } = style
  const { nodes } = network.propagation
  const hasValue = flow.value !== undefined
  const widestLabel = hasValue ? `${nodes.length} of ${nodes.length}` : '000 in flight'
  const axisWidth = Math.max(2, width - widestLabel.length - 2)
  const column = (time: number) => Math.round(timeToPosition(timeline, time) * (axisWidth - 1))
  const cursorColumn = column(at)
  const countAt = (time: number) =>
    flow.value ? listHolders(flow.value, time).length : countInFlight(flow, time)
  const counts = Array.from({ length: axisWidth }, (_, index) =>
    countAt(index === cursorColumn ? at : positionToTime(timeline, index / (axisWidth - 1))),
  )
  const total = hasValue ? nodes.length : Math.max(1, ...counts)
  const levels = counts.map((count, index) => {
    const level = symbols.levels[Math.ceil((count / total) * symbols.levels.length) - 1] ?? ' '
    return paint(index <= cursorColumn ? 'accent' : 'quiet', level)
  })
  const axis = Array.from(
    { length: axisWidth },
    (): Pick<Marker, 'glyph' | 'tone'> => ({ glyph: symbols.axis.horizontal, tone: 'quiet' }),
  )
  for (const marker of listTimelineMarkers(view, symbols))
    axis.fill(marker, column(marker.at), column(marker.until ?? marker.at) + 1)
  const line = axis.map(({ glyph, tone }, index) => paint(index === cursorColumn ? 'selected' : tone, glyph))
  const label = hasValue ? `${countAt(at)} of ${total}` : `${countAt(at)} in flight`
  return [
    `${levels.join('')}  ${paint('strong', label)}`,
    line.join(''),
    renderTimeLabels(view, cursorColumn, axisWidth, style),
  ]
}

/** `until` is set for an interval. */
type Marker = { at: number; until?: number; glyph: string; tone: Tone; label: string }

/** Later markers overwrite earlier ones, so the failure comes last. */
export function listTimelineMarkers(
  { network, flow, explanation, timeline }: TimelineView,
  symbols: Symbols,
): Marker[] {
  const { network: glyphs } = symbols
  const { propagation, partitions } = network
  const lost = flow.transmissions.filter(({ outcome }) => outcome !== 'arrives')
  const markers: Marker[] = []
  for (const { from, to } of partitions)
    markers.push({ at: from, until: to, glyph: symbols.shades[1] ?? '', tone: 'warn', label: 'partition' })
  for (const { endsAt } of lost.length > maxLossMarkers ? [] : lost)
    markers.push({ at: endsAt, glyph: glyphs.lost, tone: 'bad', label: 'dropped' })
  for (const { at, state } of [...propagation.health.values()].flat()) {
    if (state === 'up') markers.push({ at, glyph: symbols.arrows.up, tone: 'good', label: state })
    else markers.push({ at, glyph: glyphs[state], tone: 'bad', label: state })
  }
  const written = flow.value?.written
  if (written !== undefined)
    markers.push({ at: written.at, glyph: glyphs.origin, tone: 'accent', label: 'write' })
  if (explanation !== undefined)
    markers.push({
      at: explanation.violation.at,
      ...getCheckBadge(explanation.check, symbols),
      label: 'fails',
    })
  const [first = 0, last = 0] = [timeline[0]?.at, timeline.at(-1)?.at]
  return markers.filter(({ at, until = at }) => first <= until && at <= last)
}

/** More would hide the axis and the partitions. */
const maxLossMarkers = 20

export function countInFlight({ transmissions }: ValueFlow, at: number): number {
  return transmissions.filter(({ sentAt, endsAt }) => sentAt <= at && at < endsAt).length
}

/** Labels the cursor, and also the start and end if they don't collide with it. */
function renderTimeLabels(
  { timeline, at }: TimelineView,
  cursorColumn: number,
  axisWidth: number,
  { paint, symbols }: RenderOptions,
): string {
  const [arrow, time] = [symbols.arrows.up, formatExactTime(at)]
  const fitsOnRight = cursorColumn + time.length + 2 <= axisWidth
  const text = fitsOnRight ? `${arrow} ${time}` : `${time} ${arrow}`
  const start = fitsOnRight ? cursorColumn : Math.max(0, cursorColumn + 1 - text.length)
  const [first, last] = [formatExactTime(timeline[0]?.at ?? 0), formatExactTime(timeline.at(-1)?.at ?? 0)]
  const left = first.length < start ? first : ''
  const right = start + text.length + last.length < axisWidth ? last : ''
  const before = paint('quiet', left) + ' '.repeat(start - left.length)
  return `${before}${paint('strong', text)}${paint('quiet', right.padStart(axisWidth - start - text.length))}`.trimEnd()
}
