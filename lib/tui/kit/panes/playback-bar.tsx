import { Box, Text, useWindowSize } from 'ink'
import { formatExactTime } from '../../../common/format.ts'
import { timeToPosition } from '../../../render/viewer/timeline.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Plot } from '../components/plot.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { listTimelineMarkers, renderTimeAxis } from './time-axis.ts'

/** The clock that the table, the network and the logs share. */
export function PlaybackBar({ viewer }: { viewer: RunViewerState }) {
  const { paint, symbols } = useTheme()
  const clock = `${viewer.isPlaying ? symbols.play : 'at'} ${formatExactTime(viewer.at)}`
  return (
    <Box height={1} flexShrink={0} paddingLeft={1}>
      <Box width={'at 10.000 s'.length} flexShrink={0}>
        <Text wrap="truncate">{paint('strong', clock)}</Text>
      </Box>
      <Box flexGrow={1} flexBasis={0} flexDirection="column">
        <TimeAxis viewer={viewer} />
      </Box>
    </Box>
  )
}

export function TimeAxis({ viewer }: { viewer: RunViewerState }) {
  const { paint, symbols } = useTheme()
  const { columns } = useWindowSize()
  const { timeline, at } = viewer
  if (timeline.length <= 1) return null
  const markers = listTimelineMarkers(viewer, symbols).map((marker) => ({
    ...marker,
    from: timeToPosition(timeline, marker.at),
    to: timeToPosition(timeline, marker.until ?? marker.at),
  }))
  return (
    <Box height={1} flexShrink={0} paddingX={1} columnGap={1} aria-hidden>
      <Plot draw={(canvas) => [renderTimeAxis(timeToPosition(timeline, at), markers, canvas)]} />
      <Text>{formatExactTime(timeline.at(-1)?.at ?? 0)}</Text>
      {timeline.length > 2 && !viewer.network.isLive && columns >= 80 && (
        <Text>{paint('quiet', '(not to scale)')}</Text>
      )}
    </Box>
  )
}
