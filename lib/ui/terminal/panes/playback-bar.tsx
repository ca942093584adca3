import { Box, Text } from 'ink'
import { formatExactTime } from '../../../common/format.ts'
import { timeToPosition } from '../../viewer/timeline.ts'
import type { RunViewerState } from '../../viewer/viewer-state.ts'
import { Plot } from '../components/plot.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import { listTimelineMarkers, renderTimeAxis } from './time-axis.ts'

/** The clock that all tabs share, with as much of the legend as fits. */
export function PlaybackBar({ viewer }: { viewer: RunViewerState }) {
  const { paint, symbols } = useTheme()
  const { timeline, at, isPlaying } = viewer
  const markers = listTimelineMarkers(viewer, symbols)
  const legend = new Set(markers.map(({ glyph, tone, label }) => `${paint(tone, glyph)} ${label}`))
  const clock = `${isPlaying ? symbols.play : 'at'} ${formatExactTime(at)}`
  return (
    <>
      <TimeAxis viewer={viewer} />
      <Box height={1} flexShrink={0} paddingX={1} columnGap={2} flexWrap="wrap" overflowY="hidden">
        <Box flexGrow={1}>
          <Text wrap="truncate">{paint('strong', clock)}</Text>
        </Box>
        {timeline.length > 1 &&
          Array.from(legend, (entry) => (
            <Text key={entry} aria-hidden>
              {entry}
            </Text>
          ))}
      </Box>
    </>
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
      <Text>{formatExactTime(timeline[0]?.at ?? 0)}</Text>
      <Plot draw={(canvas) => [renderTimeAxis(timeToPosition(timeline, at), markers, canvas)]} />
      <Text>{formatExactTime(timeline.at(-1)?.at ?? 0)}</Text>
      {timeline.length > 2 && !viewer.network.isLive && columns >= 80 && (
        <Text>{paint('quiet', '(not to scale)')}</Text>
      )}
    </Box>
  )
}
