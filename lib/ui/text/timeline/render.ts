import type { FailureExplanation } from '../explanation/steps.ts'
import type { NetworkView, ValueFlow } from '../network/network.ts'
import type { Tone } from '../paint.ts'
import { presenceAt } from '../propagation/propagation.ts'
import type { RenderOptions } from '../render-options.ts'
import { getCheckBadge } from '../report/check-text.ts'
import { formatExactTime } from '../space-time/row.ts'
import { positionToTime, type Timeline, timeToPosition } from './timeline.ts'

export type TimelineView = {
  network: NetworkView
  spread: ValueFlow
  why: FailureExplanation | undefined
  timeline: Timeline
  at: number
}

/**
 * The time of a run as a line, and above it how many nodes know the value, or how many messages are under way where
 * none is followed. What changes the run is marked on it, and
 * where it breaks; below stand its beginning, the moment shown and its end. Three lines.
 */
export function renderTimeline(shown: TimelineView, pen: RenderOptions): string[] {
  const { timeline, at, network, spread } = shown
  const { width, paint, symbols } = pen
  const { nodes } = network.propagation
  const isFollowed = spread.value !== undefined
  const most = isFollowed ? `${nodes.length} of ${nodes.length}` : '000 under way'
  const room = Math.max(2, width - most.length - 2)
  const column = (moment: number) => Math.round(timeToPosition(timeline, moment) * (room - 1))
  const now = column(at)
  const amount = (moment: number) =>
    isFollowed ? knowing(network, spread, moment) : countInFlight(spread, moment)
  const amounts = Array.from({ length: room }, (_, index) =>
    amount(index === now ? at : positionToTime(timeline, index / (room - 1))),
  )
  const total = isFollowed ? nodes.length : Math.max(1, ...amounts)
  const levels = amounts.map((count, index) => {
    const level = symbols.levels[Math.ceil((count / total) * symbols.levels.length) - 1] ?? ' '
    return paint(index <= now ? 'accent' : 'quiet', level)
  })
  const axis = Array.from(
    { length: room },
    (): Mark => ({ at: 0, glyph: symbols.axis.horizontal, tone: 'quiet' }),
  )
  for (const mark of marksOf(shown, pen)) axis[column(mark.at)] = mark
  const line = axis.map(({ glyph, tone }, index) => paint(index === now ? 'selected' : tone, glyph))
  const share = isFollowed ? `${amount(at)} of ${total}` : `${amount(at)} under way`
  return [`${levels.join('')}  ${paint('strong', share)}`, line.join(''), timesLine(shown, now, room, pen)]
}

type Mark = { at: number; glyph: string; tone: Tone }

/** What changes the run, in the order in which one may cover another: last, and so always seen, where it breaks. */
function marksOf({ network, spread, why, timeline }: TimelineView, { symbols }: RenderOptions): Mark[] {
  const { network: signs } = symbols
  const { propagation, partitions } = network
  const lost = spread.transmissions.filter(({ outcome }) => outcome !== 'arrives')
  const marks: Mark[] = [
    ...lost.map(({ endsAt }): Mark => ({ at: endsAt, glyph: signs.lost, tone: 'warn' })),
    ...partitions.flatMap(({ from, to }): Mark[] => [
      { at: from, glyph: signs.cut, tone: 'warn' },
      { at: to, glyph: signs.used[0], tone: 'good' },
    ]),
    ...[...propagation.health.values()].flat().flatMap(({ at, state }): Mark[] => {
      if (state === 'up') return [{ at, glyph: signs.knows, tone: 'good' }]
      return [{ at, glyph: state === 'down' ? signs.down : signs.still, tone: 'bad' }]
    }),
  ]
  const written = spread.value?.written
  if (written !== undefined) marks.push({ at: written.at, glyph: signs.origin, tone: 'accent' })
  if (why !== undefined) marks.push({ at: why.violation.at, ...getCheckBadge(why.check, symbols) })
  const [first = 0, last = 0] = [timeline[0]?.at, timeline.at(-1)?.at]
  return marks.filter(({ at }) => first <= at && at <= last)
}

function knowing({ propagation }: NetworkView, { value }: ValueFlow, at: number): number {
  if (value === undefined) return 0
  return propagation.nodes.filter((node) => presenceAt(value, node, at) !== undefined).length
}

/** How many of the messages that are followed are between nodes at a moment. */
export function countInFlight({ transmissions }: ValueFlow, at: number): number {
  return transmissions.filter(({ sentAt, endsAt }) => sentAt <= at && at < endsAt).length
}

/** The moment shown below its place; the two ends as far as they leave it room. */
function timesLine(
  { timeline, at }: TimelineView,
  now: number,
  room: number,
  { paint, symbols }: RenderOptions,
): string {
  const [arrow, moment] = [symbols.arrows.up, formatExactTime(at)]
  const hasRoom = now + moment.length + 2 <= room
  const text = hasRoom ? `${arrow} ${moment}` : `${moment} ${arrow}`
  const start = hasRoom ? now : Math.max(0, now + 1 - text.length)
  const [first, last] = [formatExactTime(timeline[0]?.at ?? 0), formatExactTime(timeline.at(-1)?.at ?? 0)]
  const left = first.length < start ? first : ''
  const right = start + text.length + last.length < room ? last : ''
  const before = paint('quiet', left) + ' '.repeat(start - left.length)
  return `${before}${paint('strong', text)}${paint('quiet', right.padStart(room - start - text.length))}`.trimEnd()
}
