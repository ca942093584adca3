import { formatExactTime } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import { measureWidth, sanitize } from '../../format/text.ts'
import { describeActiveFaults } from '../../models/cluster/active-faults.ts'
import { getNetworkSubject } from '../../models/viewer/network-subject.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import { summarizeNetwork } from '../network/headline.ts'
import { countLegendRows } from '../network/legend.ts'
import { renderNetwork } from '../network/network-graph.ts'

/** Draws the task's chart if it has one, and otherwise the network. */
export function renderRunPlot(viewer: RunViewerState, canvas: Canvas, isAnnotated = false): string[] {
  const { chart, node, at } = viewer
  if (chart) return renderRunChart(chart, at, node, canvas)
  const { network, flow, cursor } = getNetworkSubject(viewer)
  return renderNetwork(network, flow, cursor, { ...canvas, isAnnotated })
}

/** Centers the network in the canvas, with its legend at the bottom. */
export function renderCenteredPlot(viewer: RunViewerState, canvas: Canvas): string[] {
  const lines = renderRunPlot(viewer, canvas, true)
  if (viewer.chart) return lines.length > 0 ? lines : ['Enlarge the window to see the chart.']
  const legendRows = countLegendRows(viewer.network, viewer.at, canvas)
  const graph = lines.slice(0, -legendRows)
  const left = Math.min(...graph.map((line) => sanitize(line).search(/\S/)).filter((column) => column >= 0))
  const right = Math.max(...graph.map((line) => measureWidth(line)))
  const indent = ' '.repeat(Math.max(0, (canvas.width - left - right) / 2))
  const top = Math.ceil((canvas.height - lines.length) / 2)
  const rows = Array.from({ length: canvas.height }, (_, row) => indent + (graph[row - top] ?? ''))
  return [...rows.slice(0, -legendRows), ...lines.slice(-legendRows)]
}

/** For example, "at 120 ms · 3 of 5 know 42 · 2 in flight". */
export function formatHeadline(viewer: RunViewerState, separator: string): string {
  const { network, chart, node, at } = viewer
  const partitions = network.partitions.filter(({ from, to }) => from <= at && at < to)
  const parts = [
    `at ${formatExactTime(at)}`,
    ...(chart ? [chart.summary(at, node)] : summarizeNetwork(getNetworkSubject(viewer))),
    ...(network.isLive
      ? describeActiveFaults(network, at)
      : partitions.map(({ name }) => `partition: ${name}`)),
  ]
  return parts.filter(Boolean).join(separator)
}
