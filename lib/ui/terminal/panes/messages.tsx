import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import { useMemo } from 'react'
import type { RenderOptions } from '../../format/render-options.ts'
import { formatValueLabel } from '../../models/cluster/propagation.ts'
import { listLogs } from '../../models/playback/message-events.ts'
import { getHighlightStart, getMarkedRow, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import {
  describeDiagramRows,
  layoutDiagramLines,
  renderDiagramHeader,
} from '../../text/space-time/scrolling-diagram.ts'
import { layoutLogRows, renderLogHeader, renderLogRow } from '../../text/viewer/logs-pane.ts'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'

type MessagesPaneProps = { viewer: RunViewerState; isFocused: boolean }

/** The space-time diagram, scrolled to the clock. */
export function MessagesPane({ viewer, isFocused }: MessagesPaneProps) {
  const isScreenReader = useIsScreenReaderEnabled()
  const { diagram, flow, at, showsAllMessages } = viewer
  const { rows } = diagram
  const [ref, { width }] = useBoxSize()
  const since = getHighlightStart(viewer)
  const selected = getMarkedRow(viewer)
  const style = { ...useTheme(), width, since, now: at, selected }
  const sentences = {
    length: Math.max(1, rows.length),
    cursorLine: selected ?? rows.findLastIndex((row) => row.at <= at),
    slice: (first: number, end: number) => describeDiagramRows(rows.slice(first, end), since),
  }
  const lines = isScreenReader || width === 0 ? sentences : layoutDiagramLines(diagram, style)
  const filter = showsAllMessages ? undefined : flow.value
  const extra = viewer.explanation ? ', and those in the explanation' : ''
  const title = filter ? `Messages about ${formatValueLabel(filter)}${extra}` : 'All messages'
  return (
    <Pane title={title} isFocused={isFocused}>
      <Box ref={ref} height={1} flexShrink={0} aria-hidden>
        <Text>{renderDiagramHeader(diagram, style)}</Text>
      </Box>
      <ScrollText render={() => lines} isActive={isFocused} focusRow={lines.cursorLine} />
    </Pane>
  )
}

/** The console output of all nodes, scrolled to the clock. */
export function LogsPane({ viewer }: { viewer: RunViewerState }) {
  const { network } = viewer
  const [ref, { width }] = useBoxSize()
  const rows = useMemo(() => (width > 0 ? layoutLogRows(network, width) : []), [network, width])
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
    </Pane>
  )
}
