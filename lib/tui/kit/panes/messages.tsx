import { Box } from 'ink'
import { useMemo } from 'react'
import { listRecentEntries } from '../../../analysis/explain/timeline.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { wrap } from '../../../render/format/text.ts'
import { renderTimeline } from '../../../render/pictures/explanation/timeline.ts'
import { layoutLogRows, renderLogHeader, renderLogRow } from '../../../render/pictures/logs-pane.ts'
import { listLogs } from '../../../render/viewer/logs.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { describeLogCut } from '../../../report/log-cut.ts'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { Lines } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { toRun } from './to-run.ts'

/** Rewinding the clock shows earlier ones. */
const maxEvents = 60

/** The latest messages and faults up to the clock. */
export function MessagesPane({ viewer }: { viewer: RunViewerState }) {
  const [ref, { width }] = useBoxSize()
  const run = toRun(viewer)
  const entries = width > 0 ? listRecentEntries(run, viewer.at, maxEvents) : []
  const { header, blocks } = renderTimeline(entries, run, { ...useTheme(), width })
  const rows = blocks.flat()
  return (
    <Pane title="Latest messages" isFocused>
      <Box ref={ref} flexDirection="column" flexShrink={0} aria-hidden>
        <Lines lines={header} />
      </Box>
      <ScrollText render={() => rows} focusRow={rows.length - 1} hasPageKeys />
    </Pane>
  )
}

/** The console output of all nodes, scrolled to the clock. */
export function LogsPane({ viewer }: { viewer: RunViewerState }) {
  const { network } = viewer
  const [ref, { width }] = useBoxSize()
  const rows = useMemo(() => (width > 0 ? layoutLogRows(network, width) : []), [network, width])
  const { paint } = useTheme()
  const { logCut } = network.trace
  const cutLines = logCut && width > 0 ? wrap(describeLogCut(logCut), width) : []
  const render = (style: RenderOptions) => ({
    length: rows.length,
    slice: (first: number, end: number) =>
      rows.slice(first, end).map((row) => renderLogRow(row, viewer, style)),
  })
  return (
    <Pane title={`Logs (${listLogs(network).length})`} isFocused>
      <Box height={1} flexShrink={0} aria-hidden>
        <Plot draw={(canvas) => [renderLogHeader(canvas)]} />
      </Box>
      <Box ref={ref} flexGrow={1} flexBasis={0}>
        <ScrollText render={render} focusRow={rows.findLastIndex(({ at }) => at <= viewer.at)} />
      </Box>
      <Box flexDirection="column" flexShrink={0}>
        <Lines lines={cutLines.map((line) => paint('strong', line))} />
      </Box>
    </Pane>
  )
}
