import { findPartitionSides } from '../../../analysis/propagation/partition-sides.ts'
import { healthAt } from '../../../analysis/propagation/propagation.ts'
import { findPath, listFirstDeliveries } from '../../../analysis/propagation/route.ts'
import type { FrameCell } from '../../../analysis/table/frame.ts'
import { pairwise } from '../../../common/collections.ts'
import { getNodeState, listMarkedNodes } from '../../../render/pictures/network/picture.ts'
import { getRunShape, isFullMesh } from '../../../render/pictures/network/topology-shape.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { PageNetwork, TimeSeries } from '../player/run-data.ts'
import { networkMargin, networkWidth, placeNodes } from './network-layout.ts'
import { formatValueName, sampleSeries } from './sampling.ts'

export function buildPageNetwork(viewer: RunViewerState, hasFlights: boolean): PageNetwork | undefined {
  const shape = getRunShape(viewer.network)
  // Only a value that a client wrote spreads from node to node.
  const flow = viewer.flow.value?.written ? viewer.flow : { ...viewer.flow, value: undefined }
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
    note: hasFlights ? undefined : "Messages aren't animated, because the run has too many.",
    width: networkWidth,
    height: Math.max(...points.map(({ y }) => y)) + networkMargin,
    radius: Math.round(Math.max(7, Math.min(22, gap * (shape.kind === 'grid' ? 0.28 : 0.38)))),
    nodes: points.map((point) => ({ ...point, states: getStates(point.id), path: samplePath(point.id) })),
    edges: isFullMesh(shape) ? [] : edges,
    isFullMesh: isFullMesh(shape),
    deliveries: listFirstDeliveries(value),
  }
}

type NodeMarkers = { caption: string; getStates(node: string): TimeSeries<FrameCell> }

/** A node's marker is its lane in the chart, or else whether it has the followed value, as in the terminal's picture. */
function buildNodeMarkers(viewer: RunViewerState): NodeMarkers {
  const { network, flow, chart, focus } = viewer
  const { value } = flow
  const plot = chart?.plot(viewer.node)
  if (plot?.kind === 'lanes')
    return { caption: plot.title, getStates: (id) => plot.lanes.find(({ node }) => node === id)?.cells ?? [] }

  function getCell(node: string, at: number): FrameCell {
    const health = healthAt(network.propagation, node, at)
    const isMarked = health !== 'down' && listMarkedNodes({ ...viewer, at }).includes(node)
    const state = health === 'up' ? getNodeState(network, value, node, at) : health
    return value || isMarked || health !== 'up' ? { state, status: isMarked ? 'wrong' : 'pending' } : {}
  }

  const listTimes = (node: string) => [
    focus?.at ?? 0,
    ...(value?.presence.get(node) ?? []).flatMap(({ from, to }) => [from, to]),
    ...(network.propagation.health.get(node) ?? []).map(({ at }) => at),
  ]
  return {
    caption: value ? `Which nodes have ${formatValueName(value)}` : '',
    getStates: (node) => sampleSeries(listTimes(node), (at) => getCell(node, at)),
  }
}
