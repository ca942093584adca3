import { hasPropagation, hasReplicaState, type NetworkView } from '../../analysis/propagation/network-view.ts'
import { buildTableFrame, isCompactRun } from '../../analysis/table/build-frame.ts'
import { formatExactTime } from '../../common/format.ts'
import { createRunChart } from '../chart/create-chart.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { countFrameRows, renderFrame } from '../pictures/table/frame-text.ts'
import { findClearestMoment } from '../viewer/table-view.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'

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
  return renderFrame(buildTableFrame(network, end), { ...style, height: Infinity })
}

/** A failing run's table, at the time that shows the failure best. Without replica state, it's the chart, if any. */
export function renderFailureTable(viewer: RunViewerState, style: RenderOptions): string[] {
  if (!hasReplicaState(viewer.network)) return renderFinalState(viewer.network, style)
  const { network, at, focus } = findClearestMoment(viewer)
  const maxRows = countFrameRows(Infinity, isCompactRun(network))
  const frame = buildTableFrame(network, at, {
    failure: focus,
    item: focus?.value,
    isFollowing: true,
    maxRows,
  })
  const time = at < network.propagation.end ? ` at ${formatExactTime(at)}` : ''
  return renderFrame({ ...frame, headline: frame.headline + time }, { ...style, height: Infinity })
}
