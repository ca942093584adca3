import type { Tone } from '../../format/paint.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { measureWidth, truncate } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { NodeMarker } from '../../models/cluster/node-marker.ts'
import { findPartitionSides } from '../../models/cluster/partition-sides.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import type { NodeStatus } from '../../models/network/node-status.ts'
import { styleCell } from '../table/cells.ts'

/** `stray` marks a message between nodes that aren't neighbors, and `latency` is the time after a node's name. */
export type EdgeMarker =
  | 'invalid'
  | 'unsent'
  | 'notResent'
  | 'lost'
  | 'partition'
  | 'stray'
  | 'duplicate'
  | 'inFlight'
  | 'delivered'
  | 'path'
  | 'carried'
  | 'idle'
  | 'latency'

/** Explains as many of the markers in use as fit in `rows` lines, most important first. `omission` always gets room. */
export function renderNetworkLegend(
  statuses: NodeStatus[],
  edgeMarkers: EdgeMarker[],
  { symbols, paint, width }: RenderOptions,
  rows: number,
  omission: string | undefined,
): string[] {
  const order = Object.keys(markerStyles) as (NodeMarker | EdgeMarker)[]
  const unmarked = statuses.filter((status) => !isMarked(status))
  const used = new Set([...unmarked.map(({ marker }) => marker), ...edgeMarkers])
  const styles = [
    ...statuses.filter(isMarked).map((status) => styleNode(status, symbols)),
    ...order.filter((marker) => used.has(marker)).map((marker) => styleMarker(marker, symbols)),
  ]
  const entries = new Set(styles.map(({ glyph, tone, label }) => `${paint(tone, glyph)} ${label}`))
  const fitting = `(${omission})`.length > width ? '(not everything is drawn)' : `(${omission})`
  const note = omission ? paint('quiet', truncate(fitting, width, symbols.ellipsis)) : ''
  const addNote = (line: string, row: number) => (row === rows - 1 ? `${line}  ${note}` : line).trim()
  const lines = Array<string>(rows).fill('')
  for (const entry of entries) {
    const row = lines.findIndex((line, index) => measureWidth(addNote(`${line}  ${entry}`, index)) <= width)
    if (row !== -1) lines[row] = `${lines[row]}  ${entry}`.trimStart()
  }
  // Spare rows go on top, where they separate the legend from the picture.
  const filled = lines.map(addNote).filter((line) => line !== '')
  return [...Array<string>(rows - filled.length).fill(''), ...filled]
}

const isMarked = ({ mark, isBlamed }: NodeStatus) => mark !== undefined || isBlamed

type MarkerStyle = { glyph: string; tone: Tone; label: string }

const maxValueWidth = 13

/** A node that is wrong looks like its cell in the table. */
export function styleNode(
  { marker, mark, markedValue = '', isBlamed }: NodeStatus,
  symbols: Symbols,
): MarkerStyle {
  if (isBlamed) return { glyph: symbols.failed, tone: 'alarm', label: 'check failed here' }
  if (mark === undefined) return styleMarker(marker, symbols)
  const { glyph, tone } = styleCell({ state: mark }, { density: 'glyph', since: 0, width: 1, symbols })
  return { glyph, tone, label: `${mark} ${truncate(markedValue, maxValueWidth, symbols.ellipsis)}`.trimEnd() }
}

export function styleMarker(marker: NodeMarker | EdgeMarker, { network, failed }: Symbols): MarkerStyle {
  const glyphs = {
    ...network,
    invalid: failed,
    notResent: network.unsent,
    latency: '+time',
    total: network.present,
    stale: network.replaced,
    inFlight: network.arrowheads.right,
    delivered: network.used[0] + network.arrivals.right,
    path: network.heavy[0] + network.arrivals.right,
    carried: network.used[0],
    idle: network.idle[0],
  }
  return { ...markerStyles[marker], glyph: glyphs[marker] }
}

/** With no value selected, "not yet" would be meaningless in the legend. */
export function listExplainedStatuses(statuses: Map<string, NodeStatus>, { value }: ValueFlow): NodeStatus[] {
  return [...statuses.values()].filter((status) => value || isMarked(status) || status.marker !== 'pending')
}

/** Doesn't depend on the markers in use, so that the graph doesn't move when one appears. */
export const countLegendRows = (network: NetworkView, at: number, { width, height }: Canvas) => {
  if (width < 60 && height >= 14) return 3
  // In a small pane, the headings of a partition's sides need the second row.
  if (width < 40 && height >= 9 && findPartitionSides(network, at).length === 1) return 2
  return height >= 11 ? 2 : 1
}

/** In the order of the legend. No node marker is red, because only the table's marks say that a node is wrong. */
export const markerStyles: { [marker in NodeMarker | EdgeMarker]: { label: string; tone: Tone } } = {
  invalid: { label: 'invalid edge', tone: 'bad' },
  never: { label: 'not reached in this run', tone: 'warn' },
  duplicate: { label: 'duplicate', tone: 'bad' },
  unsent: { label: 'needed, not sent', tone: 'bad' },
  notResent: { label: 'not resent', tone: 'bad' },
  stray: { label: 'not a neighbor', tone: 'accent' },
  lost: { label: 'dropped', tone: 'bad' },
  partition: { label: 'partition', tone: 'warn' },
  down: { label: 'down', tone: 'quiet' },
  forgot: { label: 'forgotten', tone: 'warn' },
  removed: { label: 'removed', tone: 'quiet' },
  replaced: { label: 'has another value', tone: 'quiet' },
  stale: { label: 'not the total', tone: 'warn' },
  total: { label: 'has the total', tone: 'accent' },
  paused: { label: 'paused', tone: 'warn' },
  latency: { label: 'since the write', tone: 'quiet' },
  inFlight: { label: 'in flight', tone: 'warn' },
  fresh: { label: 'new', tone: 'title' },
  origin: { label: 'origin', tone: 'accent' },
  present: { label: 'has it', tone: 'accent' },
  delivered: { label: 'first delivery', tone: 'accent' },
  path: { label: 'selected path', tone: 'strong' },
  pending: { label: 'not yet', tone: 'quiet' },
  carried: { label: 'used link', tone: 'quiet' },
  idle: { label: 'link', tone: 'quiet' },
}
