import { formatExactTime } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import { measureWidth } from '../../format/text.ts'
import { describeActiveFaults } from '../../models/cluster/active-faults.ts'
import { maxBoxedNodes } from '../../models/network/box-arrangement.ts'
import { buildLinkHistory } from '../../models/network/link-history.ts'
import { judgeNodes } from '../../models/network/node-status.ts'
import { getNetworkSubject, type NetworkSubject } from '../../models/viewer/network-subject.ts'
import { getEvidence, getEvidenceKind } from '../../models/viewer/table-subject.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import { renderFailureEvidence, renderInvalidEdges } from '../network/failure.ts'
import { summarizeNetwork } from '../network/headline.ts'
import { renderLinkHistory } from '../network/link-history.ts'
import { renderNetwork } from '../network/network-graph.ts'

/** Draws the task's chart if it has one, and otherwise the network. */
export function renderRunPlot(viewer: RunViewerState, canvas: Canvas, isAnnotated = false): string[] {
  const { chart, node, at } = viewer
  if (chart) return renderRunChart(chart, at, node, canvas)
  const { network, flow, cursor } = getNetworkSubject(viewer)
  const { graph, legend } = renderNetwork(network, flow, cursor, { ...canvas, isAnnotated })
  return [...graph, ...legend]
}

const minHistoryWidth = 50
const maxHistoryRows = 11

/** Centers the network in the canvas, above its legend. With `showsHistory`, details fill the spare lines. */
export function renderCenteredPlot(viewer: RunViewerState, canvas: Canvas, showsHistory = false): string[] {
  if (viewer.chart) {
    const lines = renderRunPlot(viewer, canvas)
    return lines.length > 0 ? lines : ['Enlarge the window to see the chart.']
  }
  const { width, height } = canvas
  const subject = getNetworkSubject(viewer)
  const { network, flow, cursor } = subject
  const invalidEdges = renderInvalidEdges(network.shape.invalidEdges ?? [], canvas)
  const hasDetails = showsHistory && width >= minHistoryWidth && invalidEdges.length === 0
  const renderDetails = hasDetails ? chooseDetails(viewer, subject) : undefined
  const historyRows = renderDetails ? maxHistoryRows : 0
  const { graph, legend, span } = renderNetwork(network, flow, cursor, {
    ...canvas,
    height: height - invalidEdges.length,
    isAnnotated: true,
    historyRows,
  })
  const maxIndent = width - Math.max(0, ...graph.map(measureWidth))
  const indent = ' '.repeat(Math.max(0, Math.min(maxIndent, (width - span[0] - span[1]) / 2)))
  const margin = Math.max(0, height - graph.length - legend.length - invalidEdges.length - historyRows)
  const lines = [...createBlankLines(Math.ceil(margin / 2)), ...graph.map((line) => indent + line)]
  const footer = [...legend.filter((line) => line !== ''), ...invalidEdges]
  const countSpareRows = () => Math.max(0, height - lines.length - footer.length)
  if (renderDetails) {
    while (lines.at(-1)?.trim() === '') lines.pop()
    const details = renderDetails({ ...canvas, height: countSpareRows() })
    // The legend explains the picture, so it goes above the details.
    if (details.length > 0 && details.length < countSpareRows()) footer.push('')
    return [...lines, ...footer, ...details]
  }
  return [...lines, ...createBlankLines(countSpareRows()), ...footer]
}

/** Whether the picture and its details already give each node's state, in a canvas of `width` columns. */
export function describesEveryNode(viewer: RunViewerState, width: number): boolean {
  if (viewer.network.shape.order.length > maxBoxedNodes || width < minHistoryWidth) return false
  const subject = getNetworkSubject(viewer)
  return !subject.network.shape.reportedBy && chooseDetails(viewer, subject) !== undefined
}

/** What goes below the picture: a link's history, unless the failure isn't about how a value traveled. */
function chooseDetails(
  viewer: RunViewerState,
  { network, flow, cursor }: NetworkSubject,
): ((canvas: Canvas) => string[]) | undefined {
  const kind = getEvidenceKind(viewer)
  const showsEvidence = kind === 'requests' || kind === 'messages' || network.shape.reportedBy
  const evidence = showsEvidence && getEvidence(viewer)
  if (evidence) return (canvas) => renderFailureEvidence(evidence, cursor.failure?.result, canvas)
  const history = buildLinkHistory(network, flow, cursor, judgeNodes(network, flow, cursor))
  return history && ((canvas) => renderLinkHistory(history, canvas))
}

const createBlankLines = (count: number) => Array<string>(count).fill('')

/** For example, "at 120 ms · 3 of 5 nodes have 42 · 2 in flight". Drops minor clauses to fit in `width` columns. */
export function formatHeadline(
  viewer: RunViewerState,
  separator: string,
  { prefix = '', width = Infinity } = {},
): string {
  const { network, chart, node, at } = viewer
  const partitions = network.partitions.filter(({ from, to }) => from <= at && at < to)
  const parts = [
    `${prefix}at ${formatExactTime(at)}`,
    ...(chart ? [chart.summary(at, node)] : summarizeNetwork(getNetworkSubject(viewer))),
    ...(network.isLive
      ? describeActiveFaults(network, at)
      : partitions.map(({ name }) => `partition: ${name}`)),
  ].filter(Boolean)
  while (parts.length > 2 && measureWidth(parts.join(separator)) > width) parts.pop()
  // The tabs and the playback bar already show the pane's name and the time.
  if (parts.length > 1 && measureWidth(parts.join(separator)) > width) parts.shift()
  return parts.join(separator)
}
