import { Box, Text, useIsScreenReaderEnabled } from 'ink'
import type { RenderOptions } from '../../../format/render-options.ts'
import { hardWrap } from '../../../format/text.ts'
import { hasReplicaState } from '../../../models/cluster/network-view.ts'
import { formatValueLabel } from '../../../models/cluster/propagation.ts'
import type { RunViewerState } from '../../../models/viewer/viewer-state.ts'
import { renderListing } from '../../../text/viewer/program-listing.ts'
import { Pane } from '../../components/pane.tsx'
import { ScrollText } from '../../components/scroll-view.tsx'
import { Lines, Paragraph } from '../../components/text.tsx'
import { useTheme } from '../../hooks/use-theme.ts'
import { useWindowSize } from '../../hooks/use-window-size.ts'
import { LogsPane, MessagesPane } from '../../panes/messages.tsx'
import { hasPlot, NetworkPane, NodePane, RunPlot, TablePane } from '../../panes/network.tsx'
import type { PlayState } from '../../state/play.ts'
import { listActionLines } from './action-log.ts'

export const minSideBySideColumns = 72

export const measureSideNetwork = (columns: number) => Math.round(columns * 0.4)

export function TabPanes({ play }: { play: PlayState }) {
  const { columns } = useWindowSize()
  const isScreenReader = useIsScreenReaderEnabled()
  const { viewer, tab } = play
  if (!viewer) return <Pane>{!play.error && <Text>Starting the cluster.</Text>}</Pane>
  switch (tab) {
    case 'Program': {
      const listing = play.challenge?.listing
      return (
        <Pane title="The program, without its comments" isFocused>
          <ScrollText render={(style) => (listing ? renderListing(listing, style) : [])} />
        </Pane>
      )
    }
    case 'Cluster':
      return (
        <>
          <StatePane viewer={viewer} />
          {columns >= minSideBySideColumns && !isScreenReader && <SideNetwork viewer={viewer} />}
        </>
      )
    case 'Table':
      return <StatePane viewer={viewer} />
    case 'Network':
      return (
        <>
          {hasPlot(viewer) && <NetworkPane viewer={viewer} isFocused />}
          <Box width={hasPlot(viewer) ? '40%' : '100%'}>
            <NodePane viewer={viewer} />
          </Box>
        </>
      )
    case 'Messages':
      return <MessagesPane viewer={viewer} isFocused />
    case 'Logs':
      return <LogsPane viewer={viewer} />
    case 'Actions':
      return <ActionsPane play={play} />
  }
}

function StatePane({ viewer }: { viewer: RunViewerState }) {
  const { network, chart } = viewer
  if (hasReplicaState(network) || chart || !network.trace.plan.observe)
    return <TablePane viewer={viewer} mode="overview" />
  return (
    <Pane title="Propagation table" isFocused>
      <Paragraph>No node has stored anything yet. Each value gets a column here.</Paragraph>
    </Pane>
  )
}

/** Leaves out the headline, which the status line repeats. */
export function SideNetwork({ viewer }: { viewer: RunViewerState }) {
  const { columns } = useWindowSize()
  if (!hasPlot(viewer)) return null
  const { value } = viewer.flow
  return (
    <Pane
      title={value ? `Network: ${value.record ? '' : 'value '}${formatValueLabel(value)}` : 'Network'}
      width={measureSideNetwork(columns)}
    >
      <RunPlot viewer={viewer.chart ? { ...viewer, chart: undefined } : viewer} />
    </Pane>
  )
}

export function RecentActions({ play }: { play: PlayState }) {
  const theme = useTheme()
  const count = useWindowSize().rows >= 32 ? 5 : 2
  const lines = listActionLines(play, theme, count)
  return (
    <Pane title="Your actions" height={count + 2}>
      <Lines lines={lines.length > 0 ? lines : [theme.paint('quiet', 'None yet.')]} />
    </Pane>
  )
}

function ActionsPane({ play }: { play: PlayState }) {
  const render = (style: RenderOptions) =>
    listActionLines(play, style)
      .reverse()
      .flatMap((line) => hardWrap(line, style.width))
  return (
    <Pane title="Actions and replies, newest first" isFocused>
      <ScrollText render={render} scrollKeys={{ up: 'PgUp', down: 'PgDn' }} />
    </Pane>
  )
}
