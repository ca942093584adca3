import { Box } from 'ink'
import type { RunViewerState } from '../../viewer/state.ts'
import { Screen } from '../components/screen.tsx'
import { Tabs } from '../components/tabs.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { AppState } from '../state.ts'
import { DetailsPane, SolutionPanes } from './overlays.tsx'
import { PlaybackBar } from './playback-bar.tsx'
import { getActiveTab, minSplitColumns, type RunState, runTabs } from './state.ts'
import { formatStatus, RerunLine, RunStrip } from './status.tsx'
import { ChecksPane } from './tabs/checks.tsx'
import { CodePanes } from './tabs/code.tsx'
import { BodiesPane, LogsPane, MessagesPane } from './tabs/messages.tsx'
import { hasPlot, NetworkPane, NodePane, TablePane } from './tabs/network.tsx'
import { WhyPane } from './tabs/why.tsx'

const minTimelineRows = 18
/** The rows around the panes: the title, the tabs, the playback bar and the footer. */
const frameRows = 6
/** The rows that the screen needs, besides one per node, to fit the network below the table. */
const minStackedRows = 30

const getTabWidth = (columns: number, isSplit: boolean) => (isSplit ? Math.round(columns * 0.6) : columns)

export function RunScreen({ state: { run, task, isScreenReader, baseFolder } }: { state: AppState }) {
  const theme = useTheme()
  const { columns, rows } = useWindowSize()
  if (!run) return null
  const { viewer, overlay } = run
  const title = task ? `${task.task.number} ${task.task.title}` : `Test of ${run.task}`
  const status =
    (task?.watching ? `watching${theme.symbols.separator}` : '') + formatStatus(run, theme, columns)
  const isSplit = columns >= minSplitColumns && !isScreenReader
  if (overlay?.kind === 'solution')
    return (
      <Screen title={title} status={status}>
        <SolutionPanes sources={overlay.sources} isSplit={isSplit} />
      </Screen>
    )
  const tab = getActiveTab(run)
  const isWhyActive = !viewer || (tab === 'Why' && !overlay)
  return (
    <Screen title={title} status={status}>
      {(viewer || run.outcome.kind === 'running') && (
        <Box height={1} flexShrink={0}>
          <Tabs names={runTabs} selected={tab} />
          {!isScreenReader && <RunStrip run={run} />}
        </Box>
      )}
      <RerunLine run={run} />
      <Box flexGrow={1} flexBasis={0}>
        {(isWhyActive || isSplit) && (
          <WhyPane run={run} isFocused={isWhyActive} isSidebar={isSplit} baseFolder={baseFolder} />
        )}
        {viewer && (!isWhyActive || isSplit) && (
          <Box flexDirection="column" width={getTabWidth(columns, isSplit)}>
            {overlay ? (
              <DetailsPane viewer={viewer} />
            ) : (
              <TabPanes run={run} viewer={viewer} isSplit={isSplit} />
            )}
          </Box>
        )}
      </Box>
      {viewer && rows >= minTimelineRows && <PlaybackBar viewer={viewer} />}
    </Screen>
  )
}

/** The active tab, plus a related pane if there's space. Why has its own column, so it gets an overview here. */
function TabPanes({ run, viewer, isSplit }: { run: RunState; viewer: RunViewerState; isSplit: boolean }) {
  const { columns, rows } = useWindowSize()
  const tab = getActiveTab(run)
  const network = hasPlot(viewer) && (
    <NetworkPane viewer={viewer} isFocused={tab === 'Network'} canCompare={isSplit} />
  )
  switch (tab) {
    case 'Why':
      return (
        <>
          {network}
          {(!network || rows >= minStackedRows) && <MessagesPane viewer={viewer} isFocused={false} />}
        </>
      )
    case 'Table': {
      const hasSpace = rows >= minStackedRows + viewer.network.propagation.nodes.length
      return (
        <>
          <TablePane viewer={viewer} mode={run.tableMode} />
          {hasSpace && !viewer.chart && network}
        </>
      )
    }
    case 'Network':
      return (
        <>
          {network}
          {(!network || rows >= minTimelineRows) && <NodePane viewer={viewer} />}
        </>
      )
    case 'Messages': {
      const height = rows - frameRows - (run.rerun ? 1 : 0)
      return (
        <>
          <MessagesPane viewer={viewer} isFocused hasSelection />
          <BodiesPane viewer={viewer} space={{ width: getTabWidth(columns, isSplit), height }} />
        </>
      )
    }
    case 'Code':
      return <CodePanes run={run} viewer={viewer} />
    case 'Logs':
      return <LogsPane viewer={viewer} />
    case 'Checks':
      return <ChecksPane run={run} />
  }
}
