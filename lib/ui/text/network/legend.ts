import type { Tone } from '../../format/paint.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { measureWidth } from '../../format/text.ts'
import type { NodeMarker } from '../../models/cluster/node-marker.ts'

/** `stray` marks a message between nodes that aren't neighbors. */
export type EdgeMarker = 'unsent' | 'lost' | 'partition' | 'stray' | 'inFlight' | 'delivered'

/** Explains as many of the markers in use as fit in `rows` lines, most important first. */
export function renderNetworkLegend(
  usedMarkers: ReadonlySet<NodeMarker | EdgeMarker>,
  { symbols, paint, width }: RenderOptions,
  rows = 1,
): string[] {
  const order = Object.keys(markerStyles) as (NodeMarker | EdgeMarker)[]
  const { network } = symbols
  const glyphs = { ...network, inFlight: network.arrowheads.right, delivered: network.used[0] }
  const lines = Array<string>(rows).fill('')
  for (const marker of order.filter((candidate) => usedMarkers.has(candidate))) {
    const { label, tone } = markerStyles[marker]
    const entry = `${paint(tone, glyphs[marker])} ${label}`
    const row = lines.findIndex((line) => measureWidth(`${line}  ${entry}`.trimStart()) <= width)
    if (row !== -1) lines[row] = `${lines[row]}  ${entry}`.trimStart()
  }
  return lines
}

/** The number of rows is fixed, so that the graph doesn't move when a marker appears. */
export const countLegendRows = ({ width, height }: Canvas) => (width < 100 && height >= 10 ? 2 : 1)

/** In the order of the legend. */
export const markerStyles: { [marker in NodeMarker | EdgeMarker]: { label: string; tone: Tone } } = {
  never: { label: 'never learns it', tone: 'bad' },
  unexpected: { label: "shouldn't have it", tone: 'bad' },
  unsent: { label: 'missing message', tone: 'bad' },
  stray: { label: 'not a neighbor', tone: 'accent' },
  lost: { label: 'dropped', tone: 'bad' },
  partition: { label: 'partition', tone: 'warn' },
  down: { label: 'down', tone: 'bad' },
  forgot: { label: 'forgotten', tone: 'bad' },
  removed: { label: 'removed', tone: 'quiet' },
  replaced: { label: 'has another value', tone: 'quiet' },
  paused: { label: 'paused', tone: 'warn' },
  inFlight: { label: 'in flight', tone: 'warn' },
  fresh: { label: 'new', tone: 'fresh' },
  origin: { label: 'origin', tone: 'accent' },
  present: { label: 'present', tone: 'good' },
  delivered: { label: 'delivered', tone: 'good' },
  pending: { label: 'not yet', tone: 'quiet' },
}
