import { hasReplicaState } from '../../analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../analysis/table/build-frame.ts'
import { formatExactTime } from '../../common/format.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderWholeHistory } from '../pictures/history/history-text.ts'
import { buildViewerHistory, renderNotice } from '../pictures/history/viewer-history.ts'
import { renderFailure, renderFailureHeadline } from '../pictures/table/failure-text.ts'
import { renderFrame } from '../pictures/table/frame-text.ts'
import { hasHistory } from '../viewer/table-view.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'

const chartHeight = 12

/** A run's table, for printing: its history, a snapshot of its failure or its end, the task's chart, or no lines. */
export function renderPrintedTable(viewer: RunViewerState, style: RenderOptions): string[] {
  const { network, focus, chart } = viewer
  const { end, nodes } = network.propagation
  if (hasHistory(viewer))
    return [
      ...renderFailureHeadline(viewer, style),
      ...renderWholeHistory(buildViewerHistory(viewer, style.width), style),
      ...renderNotice(viewer, style),
    ]
  if (hasReplicaState(network)) {
    const at = focus?.at ?? end
    const frame = buildTableFrame(network, at, { failure: focus, item: focus?.value, isFollowing: true })
    const heading = focus ? [...renderFailure(viewer, style), `The replicas at ${formatExactTime(at)}:`] : []
    return [...heading, ...renderFrame(frame, { ...style, height: Infinity })]
  }
  if (chart === undefined) return []
  const observer = nodes.find((node) => node !== chart.subject) ?? ''
  return [
    ...renderFailure(viewer, style),
    style.paint('strong', chart.summary(end, observer)),
    ...renderRunChart(chart, end, observer, { ...style, height: chartHeight }),
  ]
}
