import { buildAdjacency, distancesFrom } from '../../../grading/checks/network/graph.ts'
import type { TopologyShape } from './topology-shape.ts'

export type NodePosition = { x: number; y: number; labelSide: 'left' | 'right' }

type LayoutBounds = { width: number; height: number }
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
  if (stepY < 1 || rowCount > height) return undefined
  return new Map(
    order.map((node, index) => {
      const [row, offset] = [Math.floor(index / columns), index % columns]
      const column = snake && row % 2 === 1 ? columns - 1 - offset : offset
      return [node, { x: column * stepX, y: row * stepY, labelSide: 'right' as const }]
    }),
  )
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
      const [x, y] = [centerX + Math.sin(angle) * radiusX, radiusY - Math.cos(angle) * radiusY]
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
  return Math.floor(Math.min(width, maxCircleWidth) / 2)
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
const maxStepX = 14
const maxSingleRowStepX = 44
const maxStepY = 3
const minEdgeLength = 3
