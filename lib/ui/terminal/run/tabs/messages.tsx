import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import { useMemo } from 'react'
import { formatValueLabel } from '../../../text/propagation/propagation.ts'
import type { RenderOptions } from '../../../text/render-options.ts'
import { describeDiagramViewport, renderDiagramViewport } from '../../../text/space-time/playback.ts'
import { layoutLogRows, renderLogRow } from '../../../viewer/logs.ts'
import { getHighlightStart, type RunViewerState } from '../../../viewer/state.ts'
import { Pane } from '../../components/pane.tsx'
import { Plot } from '../../components/plot.tsx'
import { ScrollText } from '../../components/scroll-view.tsx'
import { useBoxSize } from '../../hooks/use-box-size.ts'

/** The space-time diagram, scrolled to the clock. */
export function MessagesPane({ viewer, isFocused }: { viewer: RunViewerState; isFocused: boolean }) {
  const isScreenReader = useIsScreenReaderEnabled()
  const { diagram, flow, at, showsAllMessages } = viewer
  const { rows } = diagram
  const render = (style: RenderOptions) => ({
    length: Math.max(1, rows.length),
    slice(first: number, end: number) {
      const viewport = { ...style, first, height: end - first, since: getHighlightStart(viewer), now: at }
      if (isScreenReader) return describeDiagramViewport(rows, viewport)
      // The first line is the header, which is drawn separately so that it doesn't scroll.
      return renderDiagramViewport(diagram, rows, { ...viewport, height: viewport.height + 1 }).slice(1)
    },
  })
  const filter = showsAllMessages ? undefined : flow.value
  const title = filter ? `Messages about ${formatValueLabel(filter)}` : 'All messages'
  return (
    <Pane title={title} isFocused={isFocused}>
      <Box height={1} flexShrink={0} aria-hidden>
        <Plot draw={(canvas) => renderDiagramViewport(diagram, rows, { ...canvas, first: 0 })} />
      </Box>
      <ScrollText render={render} isActive={isFocused} focusRow={rows.findLastIndex((row) => row.at <= at)} />
    </Pane>
  )
}

/** The console output of all nodes, scrolled to the clock. */
export function LogsPane({ viewer }: { viewer: RunViewerState }) {
  const { trace } = viewer.network
  const [ref, { width }] = useBoxSize()
  const rows = useMemo(() => (width > 0 ? layoutLogRows(trace, width) : []), [trace, width])
  const render = (style: RenderOptions) => ({
    length: rows.length,
    slice: (first: number, end: number) =>
      rows.slice(first, end).map((row) => renderLogRow(row, viewer, style)),
  })
  return (
    <Pane title="Logs" isFocused>
      <Box ref={ref} flexGrow={1} flexBasis={0} justifyContent="center">
        {trace.events.some(({ kind }) => kind === 'log') ? (
          <ScrollText render={render} focusRow={rows.findLastIndex(({ at }) => at <= viewer.at)} />
        ) : (
          <Box alignSelf="center">
            <Text>No logs in this run. Output from console.log() appears here.</Text>
          </Box>
        )}
      </Box>
    </Pane>
  )
}
