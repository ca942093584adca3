import { buildAdjacency, distancesFrom } from '../../../grading/checks/network/graph.ts'
import type { TopologyShape } from './topology-shape.ts'

export type GridPoint = { x: number; y: number }
export type NodePosition = GridPoint & { labelSide: 'left' | 'right' }

export type LayoutBounds = { width: number; height: number }
type Layout = Map<string, NodePosition> | undefined

/** Positions the nodes to show the topology's shape. Returns undefined if they don't fit. */
export function layoutNodes(shape: TopologyShape, bounds: LayoutBounds): Layout {
  const labelWidth = 2 + Math.max(...shape.order.map((node) => node.length))
  switch (shape.kind) {
    case 'line': {
      const maxColumns = Math.floor((bounds.width - labelWidth) / (labelWidth + minEdgeLength)) + 1
      return layoutRows(shape.order, maxColumns, labelWidth, bounds, true)
    }
    case 'grid':
      return layoutRows(shape.order, shape.columns ?? 1, labelWidth, bounds, false)
    case 'ring':
      return shape.order.length > 3
        ? layoutRectangle(shape.order, labelWidth, bounds)
        : layoutCircle(shape.order, labelWidth, bounds)
    case 'circle':
      // A circle of two nodes would be a vertical line.
      if (shape.order.length < 3)
        return layoutRows(shape.order, shape.order.length, labelWidth, bounds, false)
      return layoutCircle(shape.order, labelWidth, bounds)
    case 'star': {
      const [hub = '', ...others] = shape.order
      const y = Math.floor((getCircleHeight(others.length, bounds) - 1) / 2)
      return layoutCircle(others, labelWidth, bounds)?.set(hub, {
        x: getCenterX(bounds),
        y,
        labelSide: 'right',
      })
    }
    case 'tree':
      return layoutTree(shape, labelWidth, bounds)
  }
}

/** With `snake`, odd rows run right to left so that consecutive nodes stay adjacent. */
function layoutRows(
  order: string[],
  maxColumns: number,
  labelWidth: number,
  { width, height }: LayoutBounds,
  snake: boolean,
): Layout {
  const columns = Math.min(maxColumns, order.length)
  const rowCount = Math.ceil(order.length / Math.max(1, columns))
  const maxStep = rowCount === 1 ? maxSingleRowStepX : maxStepX
  const stepX = columns < 2 ? labelWidth : Math.min(maxStep, Math.floor((width - labelWidth) / (columns - 1)))
  if (columns < 1 || stepX < labelWidth + (columns < 2 ? 0 : minEdgeLength)) return undefined
  const stepY = rowCount < 2 ? 1 : Math.min(maxStepY, Math.floor((height - 1) / (rowCount - 1)))
  // Vertical edges need a line between the rows.
  if ((rowCount > 1 && stepY < 2) || rowCount > height) return undefined
  return new Map(
    order.map((node, index) => {
      const [row, offset] = [Math.floor(index / columns), index % columns]
      const column = snake && row % 2 === 1 ? columns - 1 - offset : offset
      return [node, { x: column * stepX, y: row * stepY, labelSide: 'right' as const }]
    }),
  )
}

/** Clockwise around a rectangle, so that every edge of a ring is horizontal or vertical. */
function layoutRectangle(order: string[], labelWidth: number, { width, height }: LayoutBounds): Layout {
  const rows = Math.min(Math.ceil(height / 2), Math.max(2, Math.floor(order.length / 4)))
  const columns = Math.ceil(order.length / 2) - (rows - 2)
  const stepX = Math.min(maxStepX + labelWidth, Math.floor((width - labelWidth) / (columns - 1)))
  if (rows < 2 || stepX < labelWidth + minEdgeLength - 1) return undefined
  const stepY = Math.min(maxStepY + 1, Math.floor((height - 1) / (rows - 1)))
  const [right, bottom] = [(columns - 1) * stepX, (rows - 1) * stepY]
  const points: GridPoint[] = []
  for (let x = 0; x < right; x += stepX) points.push({ x, y: 0 })
  for (let y = 0; y < bottom; y += stepY) points.push({ x: right, y })
  // An odd ring has one node fewer along the bottom.
  const bottomEdges = columns - 1 - (order.length % 2)
  for (let edge = bottomEdges; edge > 0; edge--)
    points.push({ x: Math.round((right * edge) / bottomEdges), y: bottom })
  for (let y = bottom; y > 0; y -= stepY) points.push({ x: 0, y })
  return new Map(points.map((point, index) => [order[index] ?? '', { ...point, labelSide: 'right' }]))
}

/**
 * Puts the two sides of a partition on arcs that face each other across the column `wall`, below a line for headings.
 * Returns undefined if there aren't two sides, or if they don't fit.
 */
export function layoutFacingSides(
  sides: string[][],
  bounds: LayoutBounds,
): { positions: Map<string, NodePosition>; wall: number } | undefined {
  const labelWidth = 2 + Math.max(...sides.flat().map((node) => node.length))
  const largest = Math.max(...sides.map((side) => side.length))
  const span = Math.min(bounds.height - 2, (maxStepY + 1) * (largest - 1))
  const wall = getCenterX(bounds) - 1
  const radius = wall - labelWidth + 1
  if (sides.length !== 2 || span < 2 * (largest - 1) || radius < 2 * minEdgeLength) return undefined
  const positions = new Map<string, NodePosition>()
  for (const side of sides) {
    const isLeft = side === sides[0]
    for (const [index, node] of side.entries()) {
      const fraction = side.length === 1 ? 0.5 : index / (side.length - 1)
      const offset = Math.round((radius * (1 + Math.sin(Math.PI * fraction))) / 2)
      const y = 1 + Math.round(span * fraction)
      positions.set(node, {
        x: isLeft ? wall - offset : wall + offset,
        y,
        labelSide: isLeft ? 'left' : 'right',
      })
    }
  }
  return { positions, wall }
}

/** Clockwise from the top, with labels on the outside. */
function layoutCircle(order: string[], labelWidth: number, bounds: LayoutBounds): Layout {
  if (order.length > maxCircleNodes) return undefined
  const height = getCircleHeight(order.length, bounds)
  const [radiusY, centerX] = [(height - 1) / 2, getCenterX(bounds)]
  const radiusX = Math.min(centerX - labelWidth + 1, Math.round(radiusY * cellAspectRatio) + labelWidth)
  if (radiusX < labelWidth || height < Math.min(5, order.length)) return undefined
  const positions = new Map(
    order.map((node, index) => {
      const angle = (2 * Math.PI * index) / order.length
      // Mirrored nodes use the same angle for their row, or rounding errors could put them on different ones.
      const angleFromTop = (2 * Math.PI * Math.min(index, order.length - index)) / order.length
      const [x, y] = [centerX + Math.sin(angle) * radiusX, radiusY - Math.cos(angleFromTop) * radiusY]
      const labelSide = Math.sin(angle) < -0.01 ? ('left' as const) : ('right' as const)
      return [node, { x: Math.round(x), y: Math.round(y), labelSide }]
    }),
  )
  return hasOverlap(positions, labelWidth) ? undefined : positions
}

/** Keeps circles with few nodes compact. */
function getCircleHeight(nodes: number, { height }: LayoutBounds): number {
  return Math.min(height, 7 + 2 * nodes)
}

function getCenterX({ width }: LayoutBounds): number {
  return Math.floor(Math.min(width - 1, maxCircleWidth) / 2)
}

/** Puts the root on top and centers each node above its children. */
function layoutTree(
  { order, edges }: TopologyShape,
  labelWidth: number,
  { width, height }: LayoutBounds,
): Layout {
  const adjacency = buildAdjacency(order, edges)
  const [root = ''] = order
  const depths = distancesFrom(adjacency, root)
  const childrenOf = (node: string) =>
    (adjacency[node] ?? []).filter((other) => (depths.get(other) ?? 0) > (depths.get(node) ?? 0))
  const leaves = order.filter((node) => childrenOf(node).length === 0).length
  const levels = Math.max(...depths.values()) + 1
  const stepX = Math.min(maxStepX, Math.floor((width - labelWidth) / Math.max(1, leaves - 1)))
  const stepY = Math.min(maxStepY + 1, Math.floor((height - 1) / (levels - 1)))
  if (stepX < labelWidth + 1 || stepY < 2) return undefined
  const positions = new Map<string, NodePosition>()
  let leaf = 0
  const placeSubtree = (node: string): number => {
    const childXs = childrenOf(node).map(placeSubtree)
    const x =
      childXs.length === 0 ? leaf++ * stepX : Math.round(((childXs[0] ?? 0) + (childXs.at(-1) ?? 0)) / 2)
    positions.set(node, { x, y: (depths.get(node) ?? 0) * stepY, labelSide: 'right' })
    return x
  }
  placeSubtree(root)
  return positions
}

function hasOverlap(positions: Map<string, NodePosition>, labelWidth: number): boolean {
  const labels = [...positions.values()].map(({ x, y, labelSide }) => ({
    y,
    from: labelSide === 'left' ? x - labelWidth + 1 : x,
  }))
  return labels.some((label, index) =>
    labels
      .slice(index + 1)
      .some((other) => label.y === other.y && Math.abs(label.from - other.from) <= labelWidth),
  )
}

const maxCircleNodes = 16
/** A terminal cell is about twice as tall as it is wide. */
const cellAspectRatio = 2.2
const maxCircleWidth = 64
const maxStepX = 12
const maxSingleRowStepX = 44
const maxStepY = 3
const minEdgeLength = 3
