import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import type { DirectedLink } from '../../models/cluster/route.ts'
import type { LinkFact, LinkSummary } from '../../models/network/link-summary.ts'
import { fitArrowLabel } from './arrow-label.ts'
import { type EdgeMarker, styleMarker } from './legend.ts'
import type { Plotter, Stroke } from './plotter.ts'

/** `start` and `end` are the columns of the sender's and receiver's borders. `overflowY` is a spare line for words. */
export type ArrowLane = DirectedLink & {
  start: number
  end: number
  y: number
  overflowY: number | undefined
}

/** Draws one direction of a link, labeled with words or else glyphs. Returns the markers that need a legend. */
export function drawArrow(
  plotter: Plotter,
  { start, end, y, overflowY }: ArrowLane,
  summary: LinkSummary,
  hasWords: boolean,
  symbols: Symbols,
): EdgeMarker[] {
  const { facts, progress } = summary
  if (facts.length === 0) return []
  const { stroke, tone } = styleArrow(summary)
  const heading = start < end ? 'right' : 'left'
  const cells = plotter.drawLine({ x: start, y }, { x: end, y }, stroke, tone)
  plotter.reserve({ x: end - Math.sign(end - start), y }, symbols.network.arrivals[heading], tone)
  const writeCentered = (row: number, text: string) =>
    plotter.reserve({ x: Math.ceil((start + end - text.length) / 2), y: row }, text, tone)
  const markers: EdgeMarker[] = []

  function drawGlyph(glyph: string, position: number): boolean {
    const free = cells.filter((cell) => plotter.isFree(cell))
    const cell = free[Math.min(free.length - 1, Math.floor(position * free.length))]
    if (cell) plotter.reserve(cell, glyph, tone)
    return cell !== undefined
  }

  if (hasWords) {
    const overflowWidth = overflowY === undefined ? 0 : cells.length
    const { inline, overflow } = fitArrowLabel(facts, cells.length, overflowWidth, symbols.ellipsis)
    if (inline) writeCentered(y, ` ${inline} `)
    if (overflowY !== undefined) writeCentered(overflowY, overflow)
  } else {
    for (const marker of facts.flatMap((fact) => factMarkers[fact.kind] ?? []))
      if (drawGlyph(styleMarker(marker, symbols).glyph, 0.3)) markers.push(marker)
  }
  if (progress !== undefined && drawGlyph(symbols.network.arrowheads[heading], progress))
    markers.push('inFlight')
  return hasWords ? [] : markers
}

const factMarkers: Partial<Record<LinkFact['kind'], EdgeMarker>> = {
  invalid: 'invalid',
  unsent: 'unsent',
  stray: 'stray',
  oneWayCut: 'partition',
  dropped: 'lost',
}

function hasFact({ facts }: LinkSummary, ...kinds: LinkFact['kind'][]): boolean {
  return facts.some(({ kind }) => kinds.includes(kind))
}

function styleArrow(summary: LinkSummary): { stroke: Stroke; tone: Tone } {
  const isWorking = hasFact(summary, 'delivered', 'arrived', 'inFlight') && !hasFact(summary, 'unsent')
  const stroke = isWorking ? 'used' : 'missing'
  // The heavy line singles the link out when there's no color.
  if (summary.explainsFailure) return { stroke: isWorking ? 'heavy' : 'missing', tone: 'bad' }
  if (hasFact(summary, 'delivered')) return { stroke, tone: summary.isOnPath ? 'title' : 'accent' }
  return { stroke, tone: hasFact(summary, 'inFlight', 'dropped', 'oneWayCut') ? 'warn' : 'quiet' }
}
