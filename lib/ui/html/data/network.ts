import { pairwise } from '../../../common/collections.ts'
import { getMemberHistory, membershipEntryAt } from '../../../grading/checks/membership.ts'
import { layoutNodes } from '../../models/cluster/node-layout.ts'
import { getNodeMarker } from '../../models/cluster/node-marker.ts'
import { findPartitionSides } from '../../models/cluster/partition-sides.ts'
import { healthAt } from '../../models/cluster/propagation.ts'
import { findPath, listFirstDeliveries } from '../../models/cluster/route.ts'
import { isFullMesh, type TopologyShape } from '../../models/cluster/topology-shape.ts'
import { listRivals } from '../../models/cluster/write-order.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { PageNetwork, PageNodeState, TimeSeries } from '../player/run-data.ts'
import { formatValueName, sampleSeries } from './sampling.ts'

type Point = { id: string; x: number; y: number }

const width = 440
const margin = 32

export function buildPageNetwork(viewer: RunViewerState): PageNetwork | undefined {
  const { shape } = viewer.network
  const { order } = shape
  if (order.length < 2) return undefined
  // Nodes don't move during playback, so a circle keeps the sides of one partition together.
  const { partitions } = viewer.network
  const partition = partitions.findLast(({ from }) => from <= viewer.at) ?? partitions[0]
  const bySide = findPartitionSides(viewer.network, partition?.from ?? 0).flat()
  const points = placeNodes(isFullMesh(shape) ? { ...shape, order: bySide } : shape)
  const edges = order.length === 2 ? pairwise(order) : shape.edges
  const pairs = points.flatMap((a, index) => points.slice(index + 1).map((b) => [a, b] as const))
  const gap = pairs.reduce((min, [a, b]) => Math.min(min, Math.hypot(a.x - b.x, a.y - b.y)), Infinity)
  const { value } = viewer.flow
  const samplePath = (node: string) => {
    const times = value?.presence.get(node)?.flatMap(({ from, to }) => [from, to]) ?? []
    return sampleSeries(times, (at) => findPath(value, node, at))
  }
  const { caption, getStates } = buildNodeMarkers(viewer)
  return {
    caption,
    width,
    height: Math.max(...points.map(({ y }) => y)) + margin,
    radius: Math.round(Math.max(7, Math.min(22, gap * (shape.kind === 'grid' ? 0.28 : 0.38)))),
    nodes: points.map((point) => ({ ...point, states: getStates(point.id), path: samplePath(point.id) })),
    edges: isFullMesh(shape) ? [] : edges,
    deliveries: listFirstDeliveries(value),
  }
}

type NodeMarkers = { caption: string; getStates(node: string): TimeSeries<PageNodeState> }

/** A node's marker shows its view of the followed member, or else whether it has the followed value. */
function buildNodeMarkers({ network, flow, chart }: RunViewerState): NodeMarkers {
  const { propagation, trace } = network
  const { value, removedAt } = flow
  const member = trace.plan.chart?.kind === 'members' ? chart?.subject : undefined
  const history = member === undefined ? [] : getMemberHistory(network, member)

  function getState(node: string, at: number): PageNodeState {
    const health = healthAt(propagation, node, at)
    if (health !== 'up') return health
    if (value) return getNodeMarker(network, flow, node, { at, since: at }) as PageNodeState
    const state = membershipEntryAt(history, node, at)?.state
    if (state === undefined) return 'up'
    return state === 'alive' || state === 'suspect' ? state : 'removed'
  }

  const listTimes = (node: string) => [
    removedAt,
    value?.written?.at ?? 0,
    ...(value ? [value, ...listRivals(network, value)] : [])
      .flatMap(({ presence }) => presence.get(node) ?? [])
      .flatMap(({ from, to }) => [from, to]),
    ...(propagation.health.get(node) ?? []).map(({ at }) => at),
    ...history.filter(({ observer }) => observer === node).map(({ at }) => at),
  ]
  const valueCaption = value ? `Which nodes have ${formatValueName(value)}` : ''
  return {
    caption: member === undefined ? valueCaption : `Each node's view of ${member}`,
    getStates: (node) => sampleSeries(listTimes(node), (at) => getState(node, at)),
  }
}

function placeNodes(shape: TopologyShape): Point[] {
  const { kind, order } = shape
  const isRound = kind === 'ring' || kind === 'star' || (kind === 'circle' && order.length > 2)
  // The terminal's layout wraps a line at the given width. It rounds to cells, which is too coarse for a circle.
  const cells = isRound ? undefined : layoutNodes(shape, { width: kind === 'line' ? 44 : 2000, height: 200 })
  if (cells === undefined) return placeOnCircle(shape)
  const points = [...cells].map(([id, { x, y }]) => ({ id, x, y }))
  const [maxX, maxY] = [Math.max(...points.map(({ x }) => x)), Math.max(...points.map(({ y }) => y))]
  const spanX = Math.min(width - 2 * margin, 200 * (order.length - 1))
  const spanY = Math.min(280, 100 * (new Set(points.map(({ y }) => y)).size - 1))
  return points.map(({ id, x, y }) => ({
    id,
    x: Math.round((width - spanX) / 2 + (x / (maxX || 1)) * spanX),
    y: Math.round(margin + (y / (maxY || 1)) * spanY),
  }))
}

function placeOnCircle({ kind, order }: TopologyShape): Point[] {
  const rim = kind === 'star' ? order.slice(1) : order
  const radius = Math.min(170, 85 + 6 * rim.length)
  return order.map((id) => {
    const angle = (2 * Math.PI * rim.indexOf(id)) / rim.length
    const distance = rim.includes(id) ? radius : 0
    return {
      id,
      x: Math.round(width / 2 + Math.sin(angle) * distance),
      y: Math.round(margin + radius - Math.cos(angle) * distance),
    }
  })
}
