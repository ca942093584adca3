import { formatExactTime } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import { measureWidth, sanitize } from '../../format/text.ts'
import { describeActiveFaults } from '../../models/cluster/active-faults.ts'
import { formatValueLabel, listHolders, listRunningNodes } from '../../models/cluster/propagation.ts'
import { countInFlight } from '../../models/cluster/value-flow.ts'
import {
  getHighlightStart,
  getStepIndex,
  getTableFailure,
  type RunViewerState,
} from '../../models/viewer/viewer-state.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import { countLegendRows } from '../network/legend.ts'
import { renderNetwork } from '../network/network-graph.ts'

/** Draws the task's chart if it has one, and otherwise the network. */
export function renderRunPlot(viewer: RunViewerState, canvas: Canvas, isAnnotated = false): string[] {
  const { network, flow, chart, explanation, node, at } = viewer
  if (chart) return renderRunChart(chart, at, node, canvas)
  const step = explanation?.steps[getStepIndex(viewer) ?? -1]
  // "Never sent" is true only of the step's own value.
  const focus = (step?.value ?? flow.value) === flow.value ? step?.focus : undefined
  return renderNetwork(
    network,
    flow,
    { at, since: getHighlightStart(viewer), node, focus, failure: getTableFailure(viewer) },
    { ...canvas, isAnnotated },
  )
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
export function formatHeadline(
  { network, flow, chart, node, at }: RunViewerState,
  separator: string,
): string {
  const running = listRunningNodes(network.propagation, at).length
  const total = running < network.propagation.nodes.length ? `${running} running nodes` : running
  const { value } = flow
  const inFlight = chart ? 0 : countInFlight(flow, at)
  const partitions = network.partitions.filter(({ from, to }) => from <= at && at < to)
  const parts = [
    `at ${formatExactTime(at)}`,
    chart?.summary(at, node),
    value && `${listHolders(value, at).length} of ${total} know ${formatValueLabel(value)}`,
    inFlight > 0 && `${inFlight} in flight`,
    ...(network.isLive
      ? describeActiveFaults(network, at)
      : partitions.map(({ name }) => `partition: ${name}`)),
  ]
  return parts.filter(Boolean).join(separator)
}
