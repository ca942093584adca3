import { Box, Text } from 'ink'
import { formatExactTime } from '../../../common/format.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import { timeToPosition } from '../../models/playback/timeline.ts'
import { isExcerpt } from '../../models/viewer/preview.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { listTimelineMarkers, renderTimeAxis } from '../../text/viewer/time-axis.ts'
import { Plot } from '../components/plot.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'

/** The clock that all tabs share, with the run's name and as much of the legend as fits. */
export function PlaybackBar({ viewer, isPreview = false }: { viewer: RunViewerState; isPreview?: boolean }) {
  const { paint, symbols } = useTheme()
  const { timeline, network, at, isPlaying } = viewer
  const { scenario, seed, nodes, shrunkFrom } = network.trace.plan
  const markers = listTimelineMarkers(viewer, symbols)
  const legend = new Set(markers.map(({ glyph, tone, label }) => `${paint(tone, glyph)} ${label}`))
  const clock = `${isPlaying ? symbols.play : 'at'} ${formatExactTime(at)}`
  const shrunk =
    shrunkFrom?.nodes === nodes.length ? 'shrunk' : `shrunk to ${pluralize(nodes.length, 'node')}`
  // Shrinking can change the topology and faults that the scenario is named for.
  const name = shrunkFrom ? `${shrunk} from ${scenario}` : `${scenario}, seed ${seed}`
  const extent = isExcerpt(viewer) ? 'excerpt' : 'replay'
  const label = isPreview && !shrunkFrom ? `${extent} of ${name}` : name
  return (
    <>
      <TimeAxis viewer={viewer} />
      <Box height={1} flexShrink={0} paddingX={1} columnGap={2} flexWrap="wrap" overflowY="hidden">
        <Box flexGrow={1}>
          <Text wrap="truncate">{paint('strong', clock) + symbols.separator + sanitize(label)}</Text>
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
