import { Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap } from '../../../render/format/text.ts'
import { hasNetworkPicture } from '../../../render/pictures/network/picture.ts'
import { renderListing } from '../../../render/print/program-listing.ts'
import { hasTable } from '../../../render/viewer/table-view.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { LogsPane, MessagesPane } from '../../kit/panes/messages.tsx'
import { NetworkPane } from '../../kit/panes/network.tsx'
import { formatNodeHeading, renderSelectedNode } from '../../kit/panes/node-details.ts'
import { TablePane } from '../../kit/panes/table.tsx'
import { Why } from '../../kit/panes/why.tsx'
import { listActionLines } from './action-log.ts'
import type { PlayState } from './state.ts'
import { needsSideNetwork } from './state.ts'

export const minSideBySideColumns = 72
const minHistoryColumns = 80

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
        <Pane title="The program, in TypeScript, without its comments" isFocused>
          <ScrollText render={(style) => (listing ? renderListing(listing, style) : [])} />
        </Pane>
      )
    }
    case 'Why': {
      const why = play.challenge?.result?.why
      // The challenge's brief states the symptom.
      return why && <Why why={why} hasHeadline={false} />
    }
    case 'Cluster': {
      const spare = needsSideNetwork(play) ? Infinity : columns - minHistoryColumns
      const width = Math.min(measureSideNetwork(columns), spare)
      const hasRoom = width >= measureSideNetwork(minSideBySideColumns) && !isScreenReader
      return (
        <>
          <StatePane viewer={viewer} />
          {hasRoom && hasNetworkPicture(viewer) && <NetworkPane viewer={viewer} width={width} />}
        </>
      )
    }
    case 'Table':
      return <StatePane viewer={viewer} />
    case 'Chart':
      return <TablePane viewer={viewer} mode="chart" />
    case 'Network':
      return (
        <>
          <NetworkPane viewer={viewer} isFocused width={columns - measureSideNetwork(columns)} />
          <NodePane viewer={viewer} />
        </>
      )
    case 'Node':
      return <NodePane viewer={viewer} />
    case 'Messages':
      return <MessagesPane viewer={viewer} />
    case 'Logs':
      return <LogsPane viewer={viewer} />
    case 'Actions':
      return <ActionsPane play={play} />
  }
}

function StatePane({ viewer }: { viewer: RunViewerState }) {
  return hasTable(viewer) ? <TablePane viewer={viewer} mode="overview" /> : <MessagesPane viewer={viewer} />
}

function NodePane({ viewer }: { viewer: RunViewerState }) {
  const { paint } = useTheme()
  // The heading goes in the border.
  const render = (style: RenderOptions) =>
    renderSelectedNode(viewer, style)
      .slice(1)
      .flatMap((line) => hardWrap(line, style.width))
  return (
    <Pane title={`Node ${formatNodeHeading(viewer, paint)}`} isFocused>
      <ScrollText render={render} hasMarkerInBorder />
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
      <ScrollText render={render} hasPageKeys />
    </Pane>
  )
}
