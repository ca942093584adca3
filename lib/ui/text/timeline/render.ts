import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import type { NetworkView, ValueFlow } from '../../models/cluster/network-view.ts'
import type { FailureExplanation } from '../../models/playback/explanation.ts'
import type { Timeline } from '../../models/playback/timeline.ts'
import { getCheckBadge } from '../report/check-text.ts'

export type TimelineView = {
  network: NetworkView
  flow: ValueFlow
  explanation: FailureExplanation | undefined
  timeline: Timeline
  at: number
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
