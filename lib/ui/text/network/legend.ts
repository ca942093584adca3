import stringWidth from 'string-width'
import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'
import type { NodeMarker } from './network.ts'

/** `stray` marks a message between nodes that aren't neighbors. */
export type EdgeMarker = 'unsent' | 'lost' | 'partition' | 'stray' | 'inFlight'

/** Explains as many of the markers in use as fit on one line, most important first. */
export function renderNetworkLegend(
  usedMarkers: ReadonlySet<NodeMarker | EdgeMarker>,
  { symbols, paint, width }: RenderOptions,
): string {
  const order = Object.keys(markerLabels) as (NodeMarker | EdgeMarker)[]
  let line = ''
  for (const marker of order.filter((candidate) => usedMarkers.has(candidate))) {
    const entry = `${paint(markerTones[marker], getGlyph(marker, symbols))} ${markerLabels[marker]}`
    const extended = line === '' ? entry : `${line}  ${entry}`
    if (stringWidth(extended) <= width) line = extended
  }
  return line
}

function getGlyph(marker: NodeMarker | EdgeMarker, { network }: Symbols): string {
  return marker === 'inFlight' ? network.arrowheads.right : network[marker]
}

export const markerTones: { [marker in NodeMarker | EdgeMarker]: Tone } = {
  origin: 'accent',
  fresh: 'fresh',
  present: 'good',
  pending: 'quiet',
  never: 'bad',
  forgot: 'bad',
  down: 'bad',
  paused: 'warn',
  unsent: 'bad',
  lost: 'bad',
  partition: 'warn',
  stray: 'accent',
  inFlight: 'warn',
}

export const markerLabels: { [marker in NodeMarker | EdgeMarker]: string } = {
  never: 'never learns it',
  unsent: 'never sent',
  stray: 'not a neighbor',
  lost: 'dropped',
  partition: 'partition',
  down: 'down',
  forgot: 'lost it',
  paused: 'paused',
  inFlight: 'in flight',
  fresh: 'new',
  origin: 'origin',
  present: 'present',
  pending: 'not yet',
}
