import type { RenderOptions } from '../../format/render-options.ts'
import { formatTable } from '../../format/table.ts'
import { justify } from '../../format/text.ts'
import { createRunChart } from '../../models/chart/create-chart.ts'
import { hasPropagation, type NetworkView } from '../../models/cluster/network-view.ts'
import { renderRunChart } from '../chart/task-chart.ts'
import { buildPropagationView } from '../table/table-view.ts'

const chartHeight = 12

/** The propagation table at the end of a run. If nothing propagates, it's the task's own chart, or no lines. */
export function renderFinalState(network: NetworkView, style: RenderOptions): string[] {
  const { end, nodes } = network.propagation
  const { paint, width, symbols } = style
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
  const { summary, overflow, caption, table, notes } = buildPropagationView(
    network,
    { at: end, since: end },
    canvas,
  )
  return [
    justify(paint('strong', summary), paint('accent', overflow), width, symbols.ellipsis),
    ...caption,
    ...formatTable(table, style).map((line) => line.trimEnd()),
    ...notes,
  ]
}
