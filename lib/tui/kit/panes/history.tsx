import { Box, Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { countPrefix } from '../../../common/collections.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { renderHistory } from '../../../render/pictures/history/history-text.ts'
import { buildViewerHistory, renderNotice } from '../../../render/pictures/history/viewer-history.ts'
import { cropLines, renderFailureHeadline } from '../../../render/pictures/table/failure-text.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { ScrollText } from '../components/scroll-view.tsx'
import { Lines } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'

/** A screen reader repeats the playground after each key, so it gets only the newest rows. */
const maxSpokenRows = 6

/** Fills its parent with the run's history up to the viewer's clock. The rows scroll under their header. */
export function HistoryTable({ viewer }: { viewer: RunViewerState }) {
  const theme = useTheme()
  const [ref, { width, height }] = useBoxSize()
  const { columns } = useWindowSize()
  const { isLive } = viewer.network
  if (useIsScreenReaderEnabled()) {
    const { header, rows, ending } = renderUpToClock(viewer, { ...theme, width: columns })
    const spoken = isLive ? rows.slice(-maxSpokenRows) : rows
    const omission = spoken.length < rows.length ? ['Rewind for the earlier rows.'] : []
    return <Text>{[...header, ...omission, ...spoken.flat(), ...ending].join('\n')}</Text>
  }
  const {
    header = [],
    rows = [],
    ending = [],
    blamedLine,
  } = width > 0 ? renderUpToClock(viewer, { ...theme, width }, Math.floor(height / 2)) : {}
  const lines = [...rows.flat(), ...ending]
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0}>
      <Lines lines={header} />
      <ScrollText
        render={() => lines}
        focusRow={blamedLine ?? lines.length - 1}
        focusHeight={blamedLine === undefined ? 1 : lines.length - blamedLine}
        hasPageKeys={isLive}
        hasMarkerInBorder
      />
    </Box>
  )
}

function renderUpToClock(viewer: RunViewerState, style: RenderOptions, maxHeadlineRows = Infinity) {
  const { network, timeline, focus, node, at } = viewer
  const history = buildViewerHistory(viewer, style.width)
  const hasEnded = at >= (timeline.at(-1)?.at ?? 0)
  const revealedRows = countPrefix(history.rows, (row) => hasEnded || row.at <= at)
  const selectedNode = network.isLive ? node : undefined
  const { header, rows, legend } = renderHistory(history, style, { revealedRows, selectedNode })
  const revealed = rows.slice(0, revealedRows)
  const blamed = history.rows.findIndex(({ isBlamed }) => isBlamed)
  return {
    header: [...cropLines(renderFailureHeadline(viewer, style), maxHeadlineRows, style), ...header],
    rows: revealed,
    ending: [...renderNotice(viewer, style), ...legend],
    // The rows after the blamed one mustn't push it out of view when the table opens.
    blamedLine: blamed !== -1 && at === focus?.at ? revealed.slice(0, blamed).flat().length : undefined,
  }
}
