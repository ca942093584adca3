import type { NetworkPicture } from './picture.ts'

export type CellPosition = { x: number; y: number }

/** In cells. `gap` is the least length of a horizontal link, and `rowHeight` is the lines for each leaf of a tree. */
export type NodeSpacing = { labelWidth: number; gap: number; rowHeight: number }

/** A wire lists the corners of a link, including both ends. Its last segment is shared with no other wire. */
export type NetworkLayout = {
  positions: Map<string, CellPosition>
  getWire(from: string, to: string): CellPosition[]
}

/** Lays out a grid, a line that snakes back at `width`, or a ring that goes out on one row and back on the next. */
export function layoutGrid(
  { shape, nodes }: NetworkPicture,
  { labelWidth, gap, rowHeight }: NodeSpacing,
  width: number,
): NetworkLayout {
  const columnWidth = labelWidth + gap
  const isRing = shape.kind === 'ring'
  const maxColumns = isRing
    ? Math.ceil(nodes.length / 2)
    : Math.max(1, Math.floor((width + gap) / columnWidth))
  const columns = shape.kind === 'grid' ? shape.columns : maxColumns
  // An odd ring has a shorter second row, which must still end below the first node.
  const skipped = isRing ? nodes.length % 2 : 0
  const positions = new Map(
    nodes.map(({ id }, index) => {
      const row = Math.floor(index / columns)
      const offset = index % columns
      const column = shape.kind !== 'grid' && row % 2 === 1 ? columns - 1 - skipped - offset : offset
      // A vertical link needs lines between the rows.
      return [id, { x: column * columnWidth, y: row * (rowHeight + 1) }]
    }),
  )

  function getWire(from: string, to: string): CellPosition[] {
    const ends = [from, to].map((node) => positions.get(node) as CellPosition)
    const [upper, lower] = ends.sort((a, b) => a.y - b.y || a.x - b.x) as [CellPosition, CellPosition]
    return upper.x === lower.x || upper.y === lower.y
      ? [upper, lower]
      : [upper, { x: upper.x, y: lower.y }, lower]
  }

  return { positions, getWire }
}
