import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { NodeRow } from '../../models/table/node-rows.ts'
import { paintSpans } from './cells.ts'
import { sliceAround } from './table-view.ts'

/** The positions of one-character cells: a node, or the gap before every fifth node. */
export type NodeStrip = {
  slots: (string | undefined)[]
  nodes: string[]
  hiddenBefore: number
  hiddenAfter: number
}

const groupSize = 5

/** Drops the gaps if the nodes don't fit otherwise, and after that the nodes that are farthest from `focus`. */
export function layOutStrip(nodes: string[], focus: string | undefined, maxWidth: number): NodeStrip {
  const spaced = nodes.flatMap((node, index) =>
    index > 0 && index % groupSize === 0 ? [undefined, node] : [node],
  )
  if (spaced.length <= maxWidth) return { slots: spaced, nodes, hiddenBefore: 0, hiddenAfter: 0 }
  const { before, visible, after } = sliceAround(nodes, nodes.indexOf(focus ?? ''), Math.max(1, maxWidth))
  return { slots: visible, nodes: visible, hiddenBefore: before.length, hiddenAfter: after.length }
}

/** Names the first node of each group, above its cell. */
export function renderRuler({ slots, nodes }: NodeStrip): string {
  let ruler = ''
  for (const node of nodes.filter((_, index) => index % groupSize === 0)) {
    const position = slots.indexOf(node)
    if (position + node.length <= slots.length) ruler = ruler.padEnd(position) + node
  }
  return ruler
}

export function renderStrip(
  { slots }: NodeStrip,
  drawCell: (node: string) => { text: string; tone: Tone },
  { paint }: RenderOptions,
): string {
  return paintSpans(
    slots.map((node) => (node === undefined ? { text: ' ', tone: undefined } : drawCell(node))),
    paint,
  )
}

/** A shade for each node's side of a partition. Empty if there are no clear sides. */
export function shadeSides(rows: NodeRow[], { symbols: { shades } }: RenderOptions): Map<string, string> {
  const sides = new Map<string, string>()
  let side = 0
  for (const row of rows) {
    if (typeof row === 'string') sides.set(row, [shades[4], shades[1], shades[2]][side] ?? ' ')
    else side++
  }
  return new Set(sides.values()).size > 1 ? sides : new Map()
}
