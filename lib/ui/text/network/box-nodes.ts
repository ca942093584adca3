import { formatExactTime } from '../../../common/format.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { truncate, wrapWithin } from '../../format/text.ts'
import { boxMargin, type NodeBox } from '../../models/network/box-layout.ts'
import type { NodeStatus } from '../../models/network/node-status.ts'
import { styleNode } from './legend.ts'
import type { Plotter } from './plotter.ts'

/** Draws the border, with the node's name in it. */
export function drawBox(
  plotter: Plotter,
  { node, left, right, top, bottom }: NodeBox,
  isSelected: boolean,
): void {
  const [start, end] = [
    { x: left, y: top },
    { x: right, y: bottom },
  ]
  plotter.drawWire([start, { x: right, y: top }, end], 'used', 'quiet')
  plotter.drawWire([start, { x: left, y: bottom }, end], 'used', 'quiet')
  plotter.write({ x: left + 1, y: top }, ` ${node} `)
  plotter.write({ x: left + 2, y: top }, node, isSelected ? 'selected' : 'strong')
}

/** Writes the node's state in its box, in words or else as a glyph. */
export function drawBoxState(
  plotter: Plotter,
  { node, left, right, top, bottom }: NodeBox,
  status: NodeStatus,
  hasWords: boolean,
  symbols: Symbols,
): void {
  const { glyph, tone, label } = styleNode(status, symbols)
  const x = left + boxMargin / 2
  if (!hasWords) {
    plotter.write({ x, y: top + 1 }, glyph, tone)
    return
  }
  plotter.write({ x: x + node.length + 1, y: top }, '  ')
  plotter.write({ x: x + node.length + 1, y: top }, glyph, tone)
  const width = right - left + 1 - boxMargin
  const height = bottom - top - 1

  const fitText = (text: string, rows: number) => wrapWithin(text, width, rows, symbols.ellipsis)
  const note = describeHolding(status, width)
  const state = fitText(shortenState(status) ?? label, note && !status.isBlamed ? height - 1 : height)
  const stateTone = status.mark || status.isBlamed ? 'bad' : tone
  for (const [row, line] of [...state, ...fitText(note, height - state.length)].entries())
    plotter.write({ x, y: top + 1 + row }, line, row < state.length ? stateTone : undefined)
}

/** The state of a node whose box is too narrow for words. For example, "● n2 has it, at 110 ms". */
export function renderStateLine(
  node: string,
  status: NodeStatus,
  { width, paint, symbols }: RenderOptions,
): string {
  const { glyph, tone, label } = styleNode(status, symbols)
  const words = [shortenState(status) ?? label, describeHolding(status, width)].filter(Boolean).join(', ')
  return truncate(`${paint(tone, glyph)} ${paint('strong', node)} ${words}`, width, symbols.ellipsis)
}

/** Undefined if the legend's label suits a box too. */
function shortenState({ marker, mark, isBlamed }: NodeStatus): string | undefined {
  if (isBlamed) return 'check failed'
  if (mark) return undefined
  if (marker === 'fresh') return 'has it'
  if (marker === 'never') return 'lacks it'
  if (marker === 'forgot') return 'lost it'
  // The note names the other value.
  return marker === 'replaced' ? '' : undefined
}

/** Leaves out dropped messages, which the arrows count. */
function describeHolding({ holding, storedAt, isBlamed }: NodeStatus, width: number): string {
  if (holding !== undefined) return holding
  // The time would read as that of the failure.
  if (storedAt === undefined || isBlamed) return ''
  const time = formatExactTime(storedAt)
  return width < 'at 1.000 s'.length ? time : `at ${time}`
}
