import { pairwise } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import { getMemberHistory, membershipEntryAt } from '../../../grading/checks/membership.ts'
import { isCounter, type NetworkView } from '../../models/cluster/network-view.ts'
import { layoutNodes } from '../../models/cluster/node-layout.ts'
import { findPartitionSides } from '../../models/cluster/partition-sides.ts'
import { getLastChange, healthAt, type PropagatedValue } from '../../models/cluster/propagation.ts'
import { findPath, listFirstDeliveries } from '../../models/cluster/route.ts'
import { describeReporters, isFullMesh, type TopologyShape } from '../../models/cluster/topology-shape.ts'
import { listRivals } from '../../models/cluster/write-order.ts'
import { createDeadline } from '../../models/expected/deadline.ts'
import { buildLinkHistory } from '../../models/network/link-history.ts'
import { describeLinkHistory, formatHistoryTitle } from '../../models/network/link-wording.ts'
import { judgeNodes, type NodeStatus } from '../../models/network/node-status.ts'
import { getNetworkSubject } from '../../models/viewer/network-subject.ts'
import { getTableFailure, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { PageNetwork, PageNodeState, TimeSeries } from '../player/run-data.ts'
import { clip, downsample, formatValueName, sampleSeries } from './sampling.ts'

type Point = { id: string; x: number; y: number }

const width = 440
const margin = 32
const maxHistoryRows = 6
const maxHistoryText = 120
const maxSamples = 500

export function buildPageNetwork(viewer: RunViewerState): PageNetwork | undefined {
  const {
    network: { shape },
    flow: { value },
  } = getNetworkSubject(viewer)
  const { order } = shape
  if (order.length < 2) return undefined
  // Nodes don't move during playback, so a circle keeps the sides of one partition together.
  const { partitions } = viewer.network
  const partition = partitions.findLast(({ from }) => from <= viewer.at) ?? partitions[0]
  const bySide = findPartitionSides(viewer.network, partition?.from ?? 0).flat()
  const points = placeNodes(isFullMesh(shape) ? { ...shape, order: bySide } : shape)
  const edges = order.length === 2 && !shape.reportedBy ? pairwise(order) : shape.edges
  const pairs = points.flatMap((a, index) => points.slice(index + 1).map((b) => [a, b] as const))
  const gap = pairs.reduce((min, [a, b]) => Math.min(min, Math.hypot(a.x - b.x, a.y - b.y)), Infinity)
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
    invalidEdges: shape.invalidEdges,
    isFullMesh: isFullMesh(shape),
    deliveries: listFirstDeliveries(value),
    history: buildPageHistory(viewer),
  }
}

function buildPageHistory(viewer: RunViewerState): PageNetwork['history'] {
  const { network, flow, cursor } = getNetworkSubject(viewer)
  const history = buildLinkHistory(network, flow, cursor, judgeNodes(network, flow, cursor))
  if (history === undefined || history.events.length === 0) return undefined
  const rows = describeLinkHistory(history).slice(-maxHistoryRows)
  const extent = rows.length < history.events.length ? `, last ${rows.length} events` : ''
  return {
    title: `${formatHistoryTitle(history)}${extent}, as of ${formatExactTime(cursor.at)}`,
    rows: rows.map((row) => ({ ...row, text: clip(row.text, maxHistoryText) })),
  }
}

type NodeMarkers = { caption: string; getStates(node: string): TimeSeries<PageNodeState> }

/** A node's marker shows its view of the followed member, or else whether it has the followed value. */
function buildNodeMarkers(viewer: RunViewerState): NodeMarkers {
  const { chart, explanation } = viewer
  const { network, flow, cursor } = getNetworkSubject(viewer)
  const { propagation, trace } = network
  const { value, removedAt } = flow
  const member = trace.plan.chart?.kind === 'members' ? chart?.subject : undefined
  const history = member === undefined ? [] : getMemberHistory(network, member)

  const statusesByTime = new Map<number, Map<string, NodeStatus>>()

  function getStatus(node: string, at: number): NodeStatus {
    const statuses =
      statusesByTime.get(at) ??
      judgeNodes(network, flow, { ...cursor, at, since: at, failure: getTableFailure({ ...viewer, at }) })
    statusesByTime.set(at, statuses)
    return statuses.get(node) as NodeStatus
  }

  function getState(node: string, at: number): PageNodeState {
    const { marker, mark, isBlamed } = getStatus(node, at)
    if (mark) return mark
    if (isBlamed) return 'blamed'
    if (value || marker !== 'pending') return marker as PageNodeState
    const state = membershipEntryAt(history, node, at)?.state
    if (state === undefined) return 'up'
    if (state === 'alive' && healthAt(propagation, member ?? '', at) === 'down') return 'stale'
    return state === 'alive' || state === 'suspect' ? state : 'removed'
  }

  // A node can become wrong or stale without changing.
  const judgmentTimes = [
    propagation.end,
    createDeadline(network, propagation.end)(() => (value ? getLastChange(value, Infinity) : 0)),
    (value?.written?.at ?? 0) + (trace.plan.expects?.latency?.maxMs ?? Infinity) + 1,
    ...(explanation ? [...explanation.steps, explanation.violation] : []).map(({ at }) => at),
    ...(propagation.health.get(member ?? '') ?? []).map(({ at }) => at),
    ...(isCounter(network) || value?.record ? downsample(propagation.changeTimes, maxSamples) : []),
  ]
  const listTimes = (node: string) => [
    ...judgmentTimes,
    removedAt,
    value?.written?.at ?? 0,
    ...(value ? [value, ...listRivals(network, value)] : [])
      .flatMap(({ presence }) => presence.get(node) ?? [])
      .flatMap(({ from, to }) => [from, to]),
    ...(propagation.health.get(node) ?? []).map(({ at }) => at),
    ...history.filter(({ observer }) => observer === node).map(({ at }) => at),
  ]
  return {
    caption: member === undefined ? describeSubject(network, value) : `Each node's view of ${member}`,
    getStates: (node) => sampleSeries(listTimes(node), (at) => getState(node, at)),
  }
}

function describeSubject(network: NetworkView, value: PropagatedValue | undefined): string {
  if (network.shape.reportedBy) return `Links from the tree_info of ${describeReporters(network.shape)}`
  if (isCounter(network)) return 'Which nodes read the total of the adds'
  return value ? `Which nodes have ${formatValueName(value)}` : ''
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
