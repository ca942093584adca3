import { Box, useWindowSize } from 'ink'
import { describeCuts } from '../../../analysis/propagation/active-faults.ts'
import { hasReplicaState } from '../../../analysis/propagation/network-view.ts'
import { formatExactTime } from '../../../common/format.ts'
import type { RunChart } from '../../../render/chart/chart-model.ts'
import { renderRunChart } from '../../../render/chart/task-chart.ts'
import type { Canvas } from '../../../render/format/render-options.ts'
import { cropLines, renderFailure } from '../../../render/pictures/table/failure-text.ts'
import type { TableMode } from '../../../render/viewer/table-view.ts'
import { hasHistory } from '../../../render/viewer/table-view.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Pane, paneMargin } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { Lines, Paragraph } from '../components/text.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { HistoryTable } from './history.tsx'
import { PropagationTable } from './propagation-table.tsx'

/** The replica table. A run without replica state shows the task's chart in every mode. */
export function TablePane({ viewer, mode }: { viewer: RunViewerState; mode: TableMode }) {
  const { network, chart } = viewer
  if (chart && (mode === 'chart' || !hasReplicaState(network)))
    return <ChartPane viewer={viewer} chart={chart} />
  return (
    <Pane title="Propagation table" isFocused>
      <ReplicaTable viewer={viewer} mode={mode} />
    </Pane>
  )
}

function ReplicaTable({ viewer, mode }: { viewer: RunViewerState; mode: TableMode }) {
  if (!hasReplicaState(viewer.network)) return <Paragraph>This run has no replica state.</Paragraph>
  if (mode === 'overview' && hasHistory(viewer)) return <HistoryTable viewer={viewer} />
  return <PropagationTable viewer={viewer} mode={mode} />
}

function ChartPane({ viewer, chart }: { viewer: RunViewerState; chart: RunChart }) {
  const { network, node, at } = viewer
  const theme = useTheme()
  const { symbols } = theme
  const { columns, rows } = useWindowSize()
  const style = { ...theme, width: columns - paneMargin }
  const clauses = [`at ${formatExactTime(at)}`, chart.summary(at, node), describeCuts(network, at)]
  const draw = (canvas: Canvas) => {
    const lines = renderRunChart(chart, at, node, canvas)
    return lines.length > 0 ? lines : ['Enlarge the window to see the chart.']
  }
  return (
    <Pane title={chart.plot(node).title} isFocused>
      <Lines lines={cropLines(renderFailure(viewer, style), Math.floor(rows / 4), style)} />
      <Paragraph>{clauses.filter(Boolean).join(symbols.separator)}</Paragraph>
      <Box flexGrow={1} flexBasis={0} aria-hidden>
        <Plot draw={draw} />
      </Box>
    </Pane>
  )
}
