import { distancesFrom } from '../../../grading/checks/network/graph.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'
import type { TopologyShape } from './shape.ts'

/** Where a node's sign stands, and on which side of it its name. */
export type NodePosition = { x: number; y: number; labelSide: 'left' | 'right' }

export type LayoutBounds = { width: number; height: number }

/** Where the nodes of a cluster stand so that its shape can be seen; undefined where there is no room for that. */
export function layoutNodes(shape: TopologyShape, room: LayoutBounds): Map<string, NodePosition> | undefined {
  const label = 1 + Math.max(...shape.order.map((node) => node.length))
  switch (shape.kind) {
    case 'line':
      return rows(
        shape.order,
        Math.floor((room.width - label) / (label + shortestEdge)) + 1,
        label,
        room,
        true,
      )
    case 'grid':
      return rows(shape.order, shape.columns ?? 1, label, room, false)
    case 'ring':
    case 'circle':
      // Of two nodes a circle would only be a line that stands upright.
      if (shape.order.length < 3) return rows(shape.order, shape.order.length, label, room, false)
      return shape.order.length <= roundest ? circle(shape.order, label, room) : undefined
    case 'star': {
      const [middle = '', ...others] = shape.order
      const places = others.length <= roundest ? circle(others, label, room) : undefined
      const centre = { x: centreOf(room), y: Math.floor((heightOf(others.length, room) - 1) / 2) }
      return places?.set(middle, { ...centre, labelSide: 'right' })
    }
    case 'tree':
      return tree(shape, label, room)
  }
}

/** Row by row; a line that turns at the end of each row goes on below where it was. */
function rows(
  order: string[],
  most: number,
  label: number,
  { width, height }: LayoutBounds,
  turns: boolean,
): Map<string, NodePosition> | undefined {
  const columns = Math.min(most, order.length)
  const count = Math.ceil(order.length / Math.max(1, columns))
  const across = columns < 2 ? label : Math.min(widestStep, Math.floor((width - label) / (columns - 1)))
  if (columns < 1 || across < label + (columns < 2 ? 0 : shortestEdge)) return undefined
  const down = count < 2 ? 1 : Math.min(tallestStep, Math.floor((height - 1) / (count - 1)))
  if (down < 1 || count > height) return undefined
  return new Map(
    order.map((node, index) => {
      const [row, along] = [Math.floor(index / columns), index % columns]
      const column = turns && row % 2 === 1 ? columns - 1 - along : along
      return [node, { x: column * across, y: row * down, labelSide: 'right' as const }]
    }),
  )
}

/** Clockwise from the top; names stand outside. */
function circle(order: string[], label: number, room: LayoutBounds): Map<string, NodePosition> | undefined {
  const height = heightOf(order.length, room)
  const [half, middle] = [(height - 1) / 2, centreOf(room)]
  const reach = Math.min(middle - label + 1, Math.round(half * roundness) + label)
  if (reach < label || height < Math.min(5, order.length)) return undefined
  const places = new Map(
    order.map((node, index) => {
      const angle = (2 * Math.PI * index) / order.length
      const [x, y] = [middle + Math.sin(angle) * reach, half - Math.cos(angle) * half]
      const name = Math.sin(angle) < -0.01 ? ('left' as const) : ('right' as const)
      return [node, { x: Math.round(x), y: Math.round(y), labelSide: name }]
    }),
  )
  return overlap(places, label) ? undefined : places
}

/** Higher than it needs to be, a circle of few nodes would be all air. */
function heightOf(nodes: number, { height }: LayoutBounds): number {
  return Math.min(height, 5 + nodes)
}

function centreOf({ width }: LayoutBounds): number {
  return Math.floor(Math.min(width, widestCircle) / 2)
}

/** The root on top, each level below the one before, each node above the middle of those that hang from it. */
function tree(
  { order, edges }: TopologyShape,
  label: number,
  { width, height }: LayoutBounds,
): Map<string, NodePosition> | undefined {
  const near: Topology = Object.fromEntries(order.map((node) => [node, []]))
  for (const [a, b] of edges) {
    near[a]?.push(b)
    near[b]?.push(a)
  }
  const [root = ''] = order
  const depths = distancesFrom(near, root)
  const below = (node: string) =>
    (near[node] ?? []).filter((other) => (depths.get(other) ?? 0) > (depths.get(node) ?? 0))
  const leaves = order.filter((node) => below(node).length === 0).length
  const levels = Math.max(...depths.values()) + 1
  const across = Math.min(widestStep, Math.floor((width - label) / Math.max(1, leaves - 1)))
  const down = Math.min(tallestStep + 1, Math.floor((height - 1) / (levels - 1)))
  if (across < label + 1 || down < 2) return undefined
  const places = new Map<string, NodePosition>()
  let leaf = 0
  const place = (node: string): number => {
    const under = below(node).map(place)
    const x = under.length === 0 ? leaf++ * across : Math.round(((under[0] ?? 0) + (under.at(-1) ?? 0)) / 2)
    places.set(node, { x, y: (depths.get(node) ?? 0) * down, labelSide: 'right' })
    return x
  }
  place(root)
  return places
}

function overlap(places: Map<string, NodePosition>, label: number): boolean {
  const all = [...places.values()].map(({ x, y, labelSide }) => ({
    y,
    from: labelSide === 'left' ? x - label + 1 : x,
  }))
  return all.some((one, index) =>
    all.slice(index + 1).some((other) => one.y === other.y && Math.abs(one.from - other.from) <= label),
  )
}

/** More nodes than this around a circle are a tangle. */
const roundest = 16
/** A character is about twice as high as it is wide. */
const roundness = 2.2
const widestCircle = 64
const widestStep = 14
const tallestStep = 3
const shortestEdge = 3
