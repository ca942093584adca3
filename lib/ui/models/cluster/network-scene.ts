import { buildAdjacency, distancesFrom } from '../../../grading/checks/network/graph.ts'
import { listCutLinks } from './active-faults.ts'
import {
  type ForestLayout,
  layoutAcrossSides,
  layoutForest,
  layoutSeparateSides,
  type NodeForest,
} from './forest-layout.ts'
import { findLatest } from './link-state.ts'
import type { NetworkView } from './network-view.ts'
import {
  type GridPoint,
  type LayoutBounds,
  layoutFacingSides,
  layoutNodes,
  type NodePosition,
} from './node-layout.ts'
import type { NetworkCursor } from './node-marker.ts'
import { findPartitionSides, maxDrawnSides } from './partition-sides.ts'
import { type DirectedLink, findRouteParents, getPairKey, listFirstDeliveries } from './route.ts'
import { isFullMesh } from './topology-shape.ts'
import { supportsRemoval } from './traffic.ts'
import { maxExtraEdges, type ValueFlow } from './value-flow.ts'

/** Where a picture of the network puts its nodes and links, in character cells. */
export type NetworkScene = {
  positions: Map<string, NodePosition>
  /** At most one for each pair of nodes. */
  links: DirectedLink[]
  /** The corners of each link that isn't a straight line, by `getPairKey`. */
  wires: Map<string, GridPoint[]>
  /** The columns between the sides of a partition. If there are any, the first line is free for headings. */
  walls: number[]
  /** `noted` leaves `noteWidth` columns free below each node, and `tight` has no space after a node's glyph. */
  labels: 'noted' | 'plain' | 'tight'
  /** Whether there's room for a latency after each node's name. */
  isTimed: boolean
  drawsIdleLinks: boolean
}

export const noteWidth = 12
/** Up to this size, lines between any of the nodes stay readable. */
const maxSmallCluster = 6
/** A space and a time such as "+880ms". */
export const latencyWidth = 7
const maxSceneNodes = 64

/**
 * Shows the topology if the value follows it, and otherwise the tree of the value's first deliveries. Returns
 * undefined if neither fits.
 */
export function buildNetworkScene(
  network: NetworkView,
  flow: ValueFlow,
  cursor: NetworkCursor,
  bounds: LayoutBounds,
): NetworkScene | undefined {
  const { shape, propagation, isLive } = network
  const { nodes } = propagation
  const { value } = flow
  if (nodes.length > maxSceneNodes) return undefined
  const isSmall = nodes.length <= maxSmallCluster
  const allSides = findPartitionSides(network, cursor.at)
  const sides = allSides.length <= maxDrawnSides ? allSides : [nodes]
  const prefersTimes =
    !isSmall && !isLive && value?.written !== undefined && !value.record && !supportsRemoval(network)
  const buildGraph = () => buildGraphScene(network, flow, cursor, sides, bounds)

  function buildRoute(): NetworkScene | undefined {
    if (value === undefined) return undefined
    const [origin = ''] = value.presence.keys()
    const originFirst = sides.toSorted((a, b) => Number(b.includes(origin)) - Number(a.includes(origin)))
    return getForestScene(
      { nodes, parents: findRouteParents(nodes, flow, cursor.focus) },
      originFirst,
      bounds,
      prefersTimes,
    )
  }

  if (shape.reportedBy && shape.kind === 'circle' && !isSmall)
    return buildSpanningScene(network, bounds, false)
  if (shape.kind === 'circle' || isFullMesh(shape)) {
    // A tree can't show the messages that removed or duplicated a value, and would rearrange the nodes for each
    // new live value.
    const isEverRemoved = [...(value?.presence.values() ?? [])].some(([first]) => first?.to !== Infinity)
    const prefersGraph = isSmall && (isLive || isEverRemoved || cursor.marksDuplicates || !isFullMesh(shape))
    return prefersGraph ? (buildGraph() ?? buildRoute()) : (buildRoute() ?? buildGraph())
  }
  const edgeKeys = new Set(shape.edges.map(([from, to]) => getPairKey({ from, to })))
  const isExtra = (link: DirectedLink) => !edgeKeys.has(getPairKey(link))
  if (!isSmall && listFirstDeliveries(value).some(isExtra)) return buildRoute()
  const needsExtraLinks = isSmall && listUsedLinks(flow, Infinity).some(isExtra)
  if ((shape.kind !== 'tree' && shape.kind !== 'star') || needsExtraLinks) return buildGraph() ?? buildRoute()
  return buildSpanningScene(network, bounds, prefersTimes)
}

/** Draws a breadth-first spanning forest of the topology, which has every edge unless there's a cycle. */
function buildSpanningScene(
  { shape, propagation: { nodes } }: NetworkView,
  bounds: LayoutBounds,
  prefersTimes: boolean,
): NetworkScene | undefined {
  const adjacency = buildAdjacency(nodes, shape.edges)
  const parents = new Map<string, string>()
  for (const root of shape.order) {
    if (parents.has(root)) continue
    const distances = distancesFrom(adjacency, root)
    for (const [node, distance] of distances) {
      const parent = adjacency[node]?.find((other) => distances.get(other) === distance - 1)
      if (parent !== undefined) parents.set(node, parent)
    }
  }
  const tree = getForestScene({ nodes, parents }, [nodes], bounds, prefersTimes)
  return tree && { ...tree, drawsIdleLinks: true }
}

/** The directed links on which the value was sent or delivered by time `at`. A link may appear twice. */
export function listUsedLinks({ links, value }: ValueFlow, at: number): DirectedLink[] {
  const used: DirectedLink[] = listFirstDeliveries(value).filter((delivery) => delivery.at <= at)
  for (const [first] of links.values()) if (first && first.sentAt <= at) used.push(first)
  return used
}

function buildGraphScene(
  network: NetworkView,
  flow: ValueFlow,
  { at, focus }: NetworkCursor,
  sides: string[][],
  bounds: LayoutBounds,
): NetworkScene | undefined {
  const { shape, isLive } = network
  const { order } = shape
  const isMesh = isFullMesh(shape)
  const isSmall = order.length <= maxSmallCluster
  const facing = isMesh ? layoutFacingSides(sides, bounds) : undefined
  const positions = facing?.positions ?? layoutNodes(shape, bounds)
  if (positions === undefined) return undefined
  // An idle playground shows the links that the user can cut.
  const drawsIdleLinks =
    !isMesh || (isSmall && isLive && !facing && network.index.serverMessages.length === 0)
  const links: DirectedLink[] = shape.edges.map(([from, to]) => ({ from, to }))
  if (
    isSmall &&
    drawsIdleLinks &&
    !shape.reportedBy &&
    (isMesh || (order.length === 2 && links.length === 0))
  )
    links.push(...order.flatMap((from, index) => order.slice(index + 1).map((to) => ({ from, to }))))
  const used = listUsedLinks(flow, at)
  if (isSmall || !flow.ignoresTopology) links.push(...used)
  else if (shape.kind === 'circle') links.push(...listNewestInFlight(flow, at))
  links.push(...listFirstDeliveries(flow.value).filter((delivery) => delivery.at <= at))
  const cuts = isMesh && !facing ? listCutLinks(network, at) : []
  if (cuts.length <= maxExtraEdges) links.push(...cuts)
  if (focus?.unsent) links.push(focus)
  const distinct = new Map(links.toReversed().map((link) => [getPairKey(link), link]))
  return {
    positions,
    links: [...distinct.values()].filter(({ from, to }) => positions.has(from) && positions.has(to)),
    wires: new Map(),
    walls: facing ? [facing.wall] : [],
    labels: 'plain',
    isTimed: false,
    drawsIdleLinks,
  }
}

function listNewestInFlight({ links }: ValueFlow, at: number): DirectedLink[] {
  return [...links.values()]
    .flatMap((sent) => findLatest(sent, at) ?? [])
    .filter(({ endsAt }) => endsAt > at)
    .sort((a, b) => a.sentAt - b.sentAt)
    .slice(-maxExtraEdges)
}

/** From the most spacious to the most compact. `padding` is a label's width without the node's name. */
const densities = [
  { labels: 'noted', padding: noteWidth - 1, stub: 6, rowHeight: 3 },
  { labels: 'noted', padding: noteWidth - 1, stub: 4, rowHeight: 2 },
  { labels: 'plain', padding: 4, stub: 4, rowHeight: 2 },
  { labels: 'plain', padding: 3, stub: 2, rowHeight: 2 },
  { labels: 'plain', padding: 4, stub: 4, rowHeight: 1 },
  { labels: 'plain', padding: 3, stub: 2, rowHeight: 1 },
  { labels: 'plain', padding: 3, stub: 1, rowHeight: 1 },
  { labels: 'tight', padding: 1, stub: 2, rowHeight: 1 },
  { labels: 'tight', padding: 1, stub: 1, rowHeight: 1 },
] as const

/** Finding a layout that fits takes milliseconds, and consecutive frames nearly always need the same one. */
let lastForestScene: { key: string; scene: NetworkScene | undefined } | undefined

function getForestScene(
  forest: NodeForest,
  sides: string[][],
  bounds: LayoutBounds,
  prefersTimes: boolean,
): NetworkScene | undefined {
  const key = JSON.stringify([
    forest.nodes,
    [...forest.parents],
    sides,
    bounds.width,
    bounds.height,
    prefersTimes,
  ])
  if (lastForestScene?.key !== key) {
    const timed = prefersTimes ? buildForestScene(forest, sides, bounds, true) : undefined
    lastForestScene = { key, scene: timed ?? buildForestScene(forest, sides, bounds, false) }
  }
  return lastForestScene.scene
}

function buildForestScene(
  forest: NodeForest,
  sides: string[][],
  bounds: LayoutBounds,
  isTimed: boolean,
): NetworkScene | undefined {
  const nameWidth = Math.max(...forest.nodes.map((node) => node.length)) + (isTimed ? latencyWidth : 0)
  const isSplit = sides.length > 1
  const height = bounds.height - (isSplit ? 1 : 0)
  const spacings = densities
    .filter(({ labels }) => labels !== 'noted' || forest.nodes.length <= maxSmallCluster)
    .map((density) => ({ ...density, labelWidth: nameWidth + density.padding }))

  function findFit(createLayout: (spacing: (typeof spacings)[number]) => ForestLayout | undefined) {
    for (const spacing of spacings) {
      const layout = createLayout(spacing)
      if (layout && layout.width <= bounds.width && layout.height <= height)
        return toScene(forest, layout, spacing.labels, isTimed)
    }
    return undefined
  }

  // Times aren't worth losing the links between the sides.
  if (isSplit && isTimed) return findFit((spacing) => layoutAcrossSides(forest, sides, spacing))
  if (isSplit)
    return (
      findFit((spacing) => layoutAcrossSides(forest, sides, spacing)) ??
      findFit((spacing) => layoutSeparateSides(forest, sides, spacing, height))
    )
  // Without further columns, a node's column is its depth.
  return (
    findFit((spacing) => layoutForest(forest, spacing, Infinity)) ??
    findFit((spacing) => layoutForest(forest, spacing, height))
  )
}

function toScene(
  { parents }: NodeForest,
  { placed, walls }: ForestLayout,
  labels: NetworkScene['labels'],
  isTimed: boolean,
): NetworkScene {
  const scene: NetworkScene = {
    positions: new Map(),
    links: [],
    wires: new Map(),
    walls,
    labels,
    isTimed,
    drawsIdleLinks: false,
  }
  const top = walls.length > 0 ? 1 : 0
  for (const { node, x, y, wire } of placed) {
    scene.positions.set(node, { x, y: y + top, labelSide: 'right' })
    if (wire.length === 0) continue
    const link = { from: parents.get(node) ?? '', to: node }
    scene.links.push(link)
    // Marks go on a wire's last segment, so a straight wire that no sibling shares is a single segment.
    const isShared = [...parents].some(([child, parent]) => parent === link.from && child !== node)
    const isStraight = wire.every((corner) => corner.y === y)
    const corners = isStraight && !isShared ? wire.toSpliced(1, wire.length - 2) : wire
    scene.wires.set(
      getPairKey(link),
      corners.map((corner) => ({ x: corner.x, y: corner.y + top })),
    )
  }
  return scene
}
