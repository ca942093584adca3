import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import { countPrefix } from '../../../common/collections.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { sanitize, wrapIndented } from '../../../render/format/text.ts'
import { renderHistory } from '../../../render/pictures/history/history-text.ts'
import { buildViewerHistory, renderNotice } from '../../../render/pictures/history/viewer-history.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { ScrollText } from '../components/scroll-view.tsx'
import { Lines } from '../components/text.tsx'
import { useBoxSize } from '../hooks/use-box-size.ts'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'

/** A screen reader repeats the playground after each key, so it gets only the newest rows. */
const maxSpokenRows = 6

/** Fills its parent with the run's history up to the viewer's clock. The rows scroll under their header. */
export function HistoryTable({ viewer }: { viewer: RunViewerState }) {
  const theme = useTheme()
  const [ref, { width }] = useBoxSize()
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
  } = width > 0 ? renderUpToClock(viewer, { ...theme, width }) : {}
  const lines = [...rows.flat(), ...ending]
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0}>
      <Lines lines={header} />
      <ScrollText
        render={() => lines}
        focusRow={lines.length - 1}
        scrollKeys={isLive ? { up: 'PgUp', down: 'PgDn' } : undefined}
        hasMarkerInBorder
      />
    </Box>
  )
}

function renderUpToClock(viewer: RunViewerState, style: RenderOptions) {
  const { network, timeline, focus, node, at } = viewer
  const history = buildViewerHistory(viewer, style.width)
  const hasEnded = at >= (timeline.at(-1)?.at ?? 0)
  const revealedRows = countPrefix(history.rows, (row) => hasEnded || row.at <= at)
  const selectedNode = network.isLive ? node : undefined
  const { header, rows, legend } = renderHistory(history, style, { revealedRows, selectedNode })
  const last = history.rows[revealedRows - 1]
  // The cells can't show a rule about messages or replies.
  const errors = last?.cells.flatMap((cell) => cell.errors) ?? []
  const needsMessage =
    last?.violation?.rule && (errors.length === 0 || errors.some(({ kind }) => kind === 'named'))
  const message = focus && needsMessage ? wrapIndented('  ', sanitize(focus.check.message), style.width) : []
  return {
    header,
    rows: rows.slice(0, revealedRows),
    ending: [...message, ...renderNotice(viewer, style), ...legend],
  }
}
