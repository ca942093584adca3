import { pairwise } from '../../../common/collections.ts'
import { getMemberHistory, membershipEntryAt } from '../../../grading/checks/membership.ts'
import { isCounter } from '../../../grading/cluster/network-view.ts'
import { findPartitionSides } from '../../../grading/cluster/partition-sides.ts'
import { healthAt } from '../../../grading/cluster/propagation.ts'
import { getNodeMarker } from '../../models/cluster/node-marker.ts'
import { findPath, listFirstDeliveries } from '../../models/cluster/route.ts'
import { isFullMesh } from '../../models/cluster/topology-shape.ts'
import { listRivals } from '../../models/cluster/write-order.ts'
import { listMarkedNodes } from '../../models/network/picture.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { PageNetwork, PageNodeState, TimeSeries } from '../player/run-data.ts'
import { networkMargin, networkWidth, placeNodes } from './network-layout.ts'
import { formatValueName, sampleSeries } from './sampling.ts'

export function buildPageNetwork(viewer: RunViewerState): PageNetwork | undefined {
  const { shape } = viewer.network
  // A counter's readings aren't values that spread.
  const flow = isCounter(viewer.network) ? { ...viewer.flow, value: undefined } : viewer.flow
  const { value } = flow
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
  const samplePath = (node: string) => {
    const times = value?.presence.get(node)?.flatMap(({ from, to }) => [from, to]) ?? []
    return sampleSeries(times, (at) => findPath(value, node, at))
  }
  const { caption, getStates } = buildNodeMarkers({ ...viewer, flow })
  return {
    caption,
    width: networkWidth,
    height: Math.max(...points.map(({ y }) => y)) + networkMargin,
    radius: Math.round(Math.max(7, Math.min(22, gap * (shape.kind === 'grid' ? 0.28 : 0.38)))),
    nodes: points.map((point) => ({ ...point, states: getStates(point.id), path: samplePath(point.id) })),
    edges: isFullMesh(shape) ? [] : edges,
    isFullMesh: isFullMesh(shape),
    deliveries: listFirstDeliveries(value),
  }
}

type NodeMarkers = { caption: string; getStates(node: string): TimeSeries<PageNodeState> }

/** A node's marker shows its view of the followed member, or else whether it has the followed value. */
function buildNodeMarkers(viewer: RunViewerState): NodeMarkers {
  const { network, flow, chart, focus } = viewer
  const { propagation, trace } = network
  const { value, removedAt } = flow
  const member = trace.plan.chart?.kind === 'members' ? chart?.subject : undefined
  const history = member === undefined ? [] : getMemberHistory(network, member)

  function getState(node: string, at: number): PageNodeState {
    const marker = getNodeMarker(network, flow, node, at)
    if (marker !== 'down' && listMarkedNodes({ ...viewer, at }).includes(node)) return 'blamed'
    if (value || marker !== 'pending') return marker
    const state = membershipEntryAt(history, node, at)?.state
    if (state === undefined) return 'up'
    if (state === 'alive' && healthAt(propagation, member ?? '', at) === 'down') return 'stale'
    return state === 'alive' || state === 'suspect' ? state : 'removed'
  }

  const listTimes = (node: string) => [
    // A node can become marked or stale without changing.
    focus?.at ?? 0,
    ...(propagation.health.get(member ?? '') ?? []).map(({ at }) => at),
    removedAt,
    value?.written?.at ?? 0,
    ...(value ? [value, ...listRivals(network, value)] : [])
      .flatMap(({ presence }) => presence.get(node) ?? [])
      .flatMap(({ from, to }) => [from, to]),
    ...(propagation.health.get(node) ?? []).map(({ at }) => at),
    ...history.filter(({ observer }) => observer === node).map(({ at }) => at),
  ]
  const subject = value ? `Which nodes have ${formatValueName(value)}` : ''
  return {
    caption: member === undefined ? subject : `Each node's view of ${member}`,
    getStates: (node) => sampleSeries(listTimes(node), (at) => getState(node, at)),
  }
}
