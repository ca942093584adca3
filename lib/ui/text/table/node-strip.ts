import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { NodeRow } from '../../models/table/node-rows.ts'
import { paintSpans } from './cells.ts'
import { sliceAround } from './table-view.ts'

/** The positions of one-character cells: a node, or a gap. */
export type NodeStrip = {
  slots: (string | undefined)[]
  nodes: string[]
  hiddenBefore: number
  hiddenAfter: number
}

const groupSize = 5

/** A column of this width has room for a name such as "n9". */
const namedCellWidth = 3

/**
 * Spreads the cells out if that fits in `preferredWidth`. If they don't fit in `maxWidth`, it drops the gaps between
 * groups, and after that the nodes that are farthest from `focus`.
 */
export function layOutStrip(
  nodes: string[],
  focus: string | undefined,
  preferredWidth: number,
  maxWidth: number,
): NodeStrip {
  const spread = (cellWidth: number, groupGap: number) =>
    nodes.flatMap((node, index) => {
      const endsGroup = index % groupSize === groupSize - 1 && index < nodes.length - 1
      return [node, ...Array<undefined>(cellWidth - 1 + (endsGroup ? groupGap : 0)).fill(undefined)]
    })
  const named = nodes.every(({ length }) => length < namedCellWidth) ? [spread(namedCellWidth, 0)] : []
  const slots = [...named, spread(2, 1)].find(({ length }) => length <= preferredWidth) ?? spread(1, 1)
  if (slots.length <= maxWidth) return { slots, nodes, hiddenBefore: 0, hiddenAfter: 0 }
  const { before, visible, after } = sliceAround(nodes, nodes.indexOf(focus ?? ''), Math.max(1, maxWidth))
  return { slots: visible, nodes: visible, hiddenBefore: before.length, hiddenAfter: after.length }
}

/** Names every node if there's room, and otherwise the first of each group. */
export function renderRuler({ slots, nodes }: NodeStrip): string {
  const namesAll = slots.length >= namedCellWidth * nodes.length
  let ruler = ''
  for (const node of nodes.filter((_, index) => namesAll || index % groupSize === 0)) {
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
