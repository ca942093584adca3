import { groupBy, sum } from '../../../common/collections.ts'
import type { GridPoint, LayoutBounds } from './node-layout.ts'

/** Trees, as a map from child to parent. A node whose parent isn't in `nodes` is a root. */
export type NodeForest = { nodes: string[]; parents: Map<string, string> }

/** In cells. `stub` is the length of the part of a link that leads to only one child. */
export type ForestSpacing = { labelWidth: number; stub: number; rowHeight: number }

/** `wire` lists the corners of the link from the node's parent, including both ends. It's empty for a root. */
type PlacedNode = GridPoint & { node: string; wire: GridPoint[] }

/** `walls` has the column of each line between two sides of a partition. */
export type ForestLayout = LayoutBounds & { placed: PlacedNode[]; walls: number[] }

const wallMargin = 3
/** Leaves room for a heading such as "side A". */
const minSideWidth = 6

/**
 * Lays trees out from left to right, with a row for each leaf. Children that need more than `height` lines continue
 * in further columns. The caller must check that the result fits.
 */
export function layoutForest(
  { nodes, parents }: NodeForest,
  spacing: ForestSpacing,
  height: number,
): ForestLayout {
  const { labelWidth, stub, rowHeight } = spacing
  const children = groupBy(nodes, (node) => parents.get(node))
  const countLeaves = (node: string): number => Math.max(1, sum((children.get(node) ?? []).map(countLeaves)))

  function layoutSubtree(node: string, maxHeight: number): ForestLayout {
    const own = children.get(node) ?? []
    // The parent's line stays free for the link to the further columns.
    const top = own.length > 1 && countLeaves(node) * rowHeight > maxHeight ? 1 : 0
    const subtrees = own.map((child) => layoutSubtree(child, maxHeight - top))
    const packed = placeColumns(fillShallowestFirst(subtrees, maxHeight - top), stub + 2)
    const left = labelWidth + 1 + stub
    const descendants = move(packed.placed, left, top).map((child) => {
      if (child.wire.length > 0) return child
      const trunk = child.x - stub - 1
      const wire = [
        { x: 0, y: 0 },
        { x: trunk, y: 0 },
        { x: trunk, y: child.y },
        { x: child.x, y: child.y },
      ]
      return { ...child, wire }
    })
    return {
      placed: [{ node, x: 0, y: 0, wire: [] }, ...descendants],
      width: own.length === 0 ? labelWidth : left + packed.width,
      height: Math.max(rowHeight, top + packed.height),
      walls: [],
    }
  }

  const roots = nodes.filter((node) => !nodes.includes(parents.get(node) ?? ''))
  const trees = roots.map((root) => layoutSubtree(root, height))
  trees.sort((a, b) => b.placed.length - a.placed.length)
  return placeColumns(fillColumns(trees, height), 2)
}

/** Puts each side to the right of the last, and keeps the links between them. Undefined if a link leads back. */
export function layoutAcrossSides(
  forest: NodeForest,
  sides: string[][],
  spacing: ForestSpacing,
): ForestLayout | undefined {
  const sideOf = (node: string) => sides.findIndex((side) => side.includes(node))
  if ([...forest.parents].some(([child, parent]) => sideOf(child) < sideOf(parent))) return undefined
  const { labelWidth, stub } = spacing
  const { placed: unsplit, height } = layoutForest({ ...forest, nodes: sides.flat() }, spacing, Infinity)
  const placed = new Map<string, PlacedNode>()
  const walls: number[] = []
  let width = 0
  for (const side of sides) {
    const wall = width + stub + wallMargin
    const left = width === 0 ? 0 : wall + wallMargin
    if (left > 0) walls.push(wall)
    for (const { node, y } of unsplit.filter((other) => side.includes(other.node))) {
      const parent = placed.get(forest.parents.get(node) ?? '')
      const trunk = (parent?.x ?? 0) + labelWidth
      const x = parent ? Math.max(left, trunk + 1 + stub) : left
      const wire = parent ? [parent, { x: trunk, y: parent.y }, { x: trunk, y }, { x, y }] : []
      placed.set(node, { node, x, y, wire })
      width = Math.max(width, x + labelWidth, left + minSideWidth)
    }
  }
  return { placed: [...placed.values()], width, height, walls }
}

/** Lays each side out on its own, which omits the links between sides but needs fewer lines. */
export function layoutSeparateSides(
  { parents }: NodeForest,
  sides: string[][],
  spacing: ForestSpacing,
  height: number,
): ForestLayout {
  const result: ForestLayout = { placed: [], width: 0, height: 0, walls: [] }
  for (const nodes of sides) {
    const side = layoutForest({ nodes, parents }, spacing, height)
    const left = result.width === 0 ? 0 : result.width + 1 + wallMargin
    if (left > 0) result.walls.push(left - wallMargin)
    result.placed.push(...move(side.placed, left, 0))
    result.width = left + Math.max(minSideWidth, side.width)
    result.height = Math.max(result.height, side.height)
  }
  return result
}

/** Stacks each block in the first column that has room for it. */
function fillColumns(blocks: ForestLayout[], maxHeight: number): ForestLayout[][] {
  const columns: ForestLayout[][] = []
  for (const block of blocks) {
    const column = columns.find(
      (stacked) => sum(stacked.map(({ height }) => height)) + block.height <= maxHeight,
    )
    if (column) column.push(block)
    else columns.push([block])
  }
  return columns
}

/** Distance reads as hops, so if subtrees need several columns, the deepest ones go farthest from their parent. */
function fillShallowestFirst(subtrees: ForestLayout[], maxHeight: number): ForestLayout[][] {
  const inOrder = fillColumns(subtrees, maxHeight)
  if (inOrder.length <= 1) return inOrder
  const deepestFirst = subtrees.toSorted((a, b) => b.width - a.width)
  return fillColumns(deepestFirst, maxHeight).sort(([a], [b]) => (a?.width ?? 0) - (b?.width ?? 0))
}

function placeColumns(columns: ForestLayout[][], gap: number): ForestLayout {
  const result: ForestLayout = { placed: [], width: 0, height: 0, walls: [] }
  for (const column of columns) {
    const x = result.width === 0 ? 0 : result.width + gap
    let y = 0
    for (const block of column) {
      result.placed.push(...move(block.placed, x, y))
      result.width = Math.max(result.width, x + block.width)
      y += block.height
    }
    result.height = Math.max(result.height, y)
  }
  return result
}

function move(nodes: PlacedNode[], dx: number, dy: number): PlacedNode[] {
  const shift = ({ x, y }: GridPoint) => ({ x: x + dx, y: y + dy })
  return nodes.map((placed) => ({ ...shift(placed), node: placed.node, wire: placed.wire.map(shift) }))
}
