import { formatExactTime } from '../../../common/format.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { createRunChart } from '../../models/chart/create-chart.ts'
import { hasPropagation, hasReplicaState, type NetworkView } from '../../models/cluster/network-view.ts'
import { findClearestMoment } from '../../models/viewer/table-subject.ts'
import { getTableCursor, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import { buildReplicaView } from '../table/run-table.ts'
import { renderView } from '../table/table-view.ts'

const chartHeight = 12

/** The propagation table at the end of a run. If nothing propagates, it's the task's own chart, or no lines. */
export function renderFinalState(network: NetworkView, style: RenderOptions): string[] {
  const { end, nodes } = network.propagation
  const { paint } = style
  if (!hasPropagation(network)) {
    const chart = createRunChart(network, undefined)
    if (chart === undefined) return []
    const observer = nodes.find((node) => node !== chart.subject) ?? ''
    return [
      paint('strong', chart.summary(end, observer)),
      ...renderRunChart(chart, end, observer, { ...style, height: chartHeight }),
    ]
  }
  const canvas = { ...style, height: Number.POSITIVE_INFINITY }
  return renderView(buildReplicaView(network, { at: end, since: end }, canvas), canvas)
}

/** A failing run's table, at the time that shows the failure best. Without replica state, it's the chart, if any. */
export function renderFailureTable(
  viewer: RunViewerState,
  style: RenderOptions,
  height = Infinity,
): string[] {
  if (!hasReplicaState(viewer.network)) return renderFinalState(viewer.network, style)
  const canvas = { ...style, height }
  const shown = findClearestMoment(viewer)
  const cursor = { ...getTableCursor(shown), since: shown.at, node: undefined }
  const view = buildReplicaView(shown.network, cursor, canvas)
  const time = shown.at < viewer.network.propagation.end ? ` at ${formatExactTime(shown.at)}` : ''
  return renderView({ ...view, summary: view.summary + time }, canvas)
}
