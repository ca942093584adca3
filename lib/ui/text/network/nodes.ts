import { formatExactTime } from '../../../common/format.ts'
import type { Symbols } from '../../format/symbols.ts'
import { truncate } from '../../format/text.ts'
import { formatShortTime } from '../../models/cluster/delivery.ts'
import { type NetworkScene, noteWidth } from '../../models/cluster/network-scene.ts'
import type { NodeStatus } from '../../models/network/node-status.ts'
import { styleNode } from './legend.ts'
import type { Plotter } from './plotter.ts'

/** Draws each node's glyph and name, and its note or latency if the scene has left room for that. */
export function drawNodes(
  plotter: Plotter,
  { positions, labels, isTimed }: NetworkScene,
  statuses: Map<string, NodeStatus>,
  selected: string | undefined,
  symbols: Symbols,
): void {
  const gap = labels === 'tight' ? '' : ' '
  for (const [node, { x, y, labelSide }] of positions) {
    const status = statuses.get(node) as NodeStatus
    const { glyph, tone } = styleNode(status, symbols)
    const noteTone = status.mark ? 'bad' : 'quiet'
    const left = labelSide === 'left' ? x - node.length - 2 * gap.length : x + 1
    plotter.reserve({ x: left, y }, gap + node + gap, status.mark && 'bad')
    if (node === selected) plotter.reserve({ x: left + gap.length, y }, node, 'selected')
    plotter.reserve({ x, y }, glyph, tone)
    if (labels === 'noted')
      plotter.write({ x, y: y + 1 }, truncate(formatNote(status), noteWidth, symbols.ellipsis), noteTone)
    if (isTimed && status.latencyMs !== undefined)
      plotter.reserve(
        { x: left + gap.length + node.length, y },
        ` ${formatLatencyOffset(status.latencyMs)}${gap}`,
        noteTone,
      )
  }
}

function formatNote({ holding, storedAt, drops }: NodeStatus): string {
  if (holding !== undefined) return holding
  if (storedAt !== undefined) return `at ${formatExactTime(storedAt)}`
  return drops ? `${drops} dropped` : ''
}

/** For example, "+880ms". The sign sets it apart from the clock times on the same screen. */
const formatLatencyOffset = (ms: number) => `+${formatShortTime(ms).replace(' ', '')}`

const maxLooseNoteWidth = 16

/** Writes each node's note beside or below its name, wherever the links have left room. Call it after drawing them. */
export function drawNotesInGaps(
  plotter: Plotter,
  { positions }: NetworkScene,
  statuses: Map<string, NodeStatus>,
  symbols: Symbols,
): void {
  const nodeRows = new Set([...positions.values()].map(({ y }) => y))
  for (const [node, { x, y, labelSide }] of positions) {
    const status = statuses.get(node) as NodeStatus
    const text = truncate(formatNote(status), maxLooseNoteWidth, symbols.ellipsis)
    const isLeft = labelSide === 'left'
    const beside = { x: isLeft ? x - node.length - 2 - text.length : x + node.length + 3, y }
    const below = { x: isLeft ? x - 1 - text.length : x + 2, y: y + 1 }
    // On another node's line, the note would seem to be that node's.
    const spots = nodeRows.has(below.y) ? [beside] : [beside, below]
    const spot = spots.find((start) => plotter.isBlank(start, text.length))
    if (spot) plotter.write(spot, text, status.mark ? 'bad' : 'quiet')
  }
}
