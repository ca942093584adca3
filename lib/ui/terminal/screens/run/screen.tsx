import { Box } from 'ink'
import { useMemo } from 'react'
import { rewindToStep } from '../../../models/viewer/rewind.ts'
import type { RunViewerState } from '../../../models/viewer/viewer-state.ts'
import { Screen, Tabs } from '../../components/screen.tsx'
import { useTheme } from '../../hooks/use-theme.ts'
import { useWindowSize } from '../../hooks/use-window-size.ts'
import { LogsPane, MessagesPane } from '../../panes/messages.tsx'
import { NetworkPane } from '../../panes/network.tsx'
import { PlaybackBar } from '../../panes/playback-bar.tsx'
import { TablePane } from '../../panes/table.tsx'
import { findScreen, getOpenTask, type ScreenProps } from '../../state/app.ts'
import { getActiveTab, getReport, isProblemRun, listTabs, type RunState } from '../../state/run.ts'
import { getGrading } from '../../state/task.ts'
import { ChecksPane } from './checks.tsx'
import { CodePanes } from './code.tsx'
import { DebriefView } from './debrief.tsx'
import { DetailsPane } from './overlays.tsx'
import { formatStatus, PreviewLine, RerunLine, RunStrip } from './status.tsx'
import { WhyPane } from './why.tsx'

/** From this width, Why stays on the left and the other tabs share the right. */
const minSplitColumns = 120
/** Leaves 60 columns inside the border. */
const minWhyColumns = 64
const minTimelineRows = 18

export function RunScreen({ screen, state }: ScreenProps<'result' | 'run'>) {
  const { isScreenReader, baseFolder } = state
  const shown = screen.kind === 'run' ? screen.run : getGrading(getOpenTask(state))
  const example = screen.kind === 'run' && screen.example
  const task = example ? undefined : findScreen(state, 'task')
  const theme = useTheme()
  const { columns, rows } = useWindowSize()
  const selection = shown.viewer
  const viewer = useMemo(() => selection && rewindToStep(selection), [selection])
  const { preview } = shown
  const run = { ...shown, viewer: preview?.viewer ?? viewer }
  const { overlay } = run
  const name = isProblemRun(run) ? 'The problem' : task?.task.title
  const otherTitle = example ? `${run.task} Example: ${example.title}` : `Test of ${run.task}`
  const title = task ? `${task.task.number} ${name}` : otherTitle
  const status =
    (task?.watching ? `watching${theme.symbols.separator}` : '') + formatStatus(run, theme, columns)
  const isSplit = columns >= minSplitColumns && !isScreenReader
  const tab = preview ? 'Table' : getActiveTab(run)
  const tabs = listTabs(run)
  const tabBar = (
    <Box height={1} flexShrink={0}>
      <Tabs names={tabs} selected={tab} />
      {!isScreenReader && <RunStrip run={run} />}
    </Box>
  )
  if (preview)
    return (
      <Screen title={title} status={status}>
        {tabBar}
        {run.rerun ? <RerunLine run={run} /> : <PreviewLine run={run} />}
        <TablePane viewer={preview.viewer} mode="overview" />
        {rows >= minTimelineRows && <PlaybackBar viewer={preview.viewer} isPreview />}
      </Screen>
    )
  const report = getReport(run)
  if (tab === 'Debrief' && report?.debrief)
    return (
      <Screen title={title} status={status}>
        {tabBar}
        <DebriefView report={report} debrief={report.debrief} />
      </Screen>
    )
  const isWhyActive = !viewer || (tab === 'Why' && !overlay)
  // A sidebar mustn't leave a tab less room than an 80-column window does. The table states the failure itself.
  const needsWidth = tab === 'Code' || tab === 'Network'
  const hasSidebar =
    isSplit && tabs.includes('Why') && tab !== 'Table' && (!needsWidth || columns >= minWhyColumns + 80)
  // Why spreads across the screen if it has no network or messages to show next to it.
  const hasTabPanes = viewer && (!isWhyActive || (isSplit && viewer.diagram.rows.length > 0))
  const showsSteps = (isWhyActive || hasSidebar) && viewer?.explanation !== undefined
  const showsClock = showsSteps || overlay || (hasTabPanes && tab !== 'Checks')
  const tabWidth = hasSidebar ? columns - Math.max(minWhyColumns, Math.round(columns * 0.4)) : columns
  return (
    <Screen title={title} status={status}>
      {(viewer || run.outcome.kind === 'running') && tabBar}
      <RerunLine run={run} />
      <Box flexGrow={1} flexBasis={0}>
        {(isWhyActive || hasSidebar) && (
          <WhyPane run={run} isFocused={isWhyActive} isSidebar={isSplit} baseFolder={baseFolder} />
        )}
        {hasTabPanes && (
          <Box flexDirection="column" width={tabWidth}>
            {overlay ? <DetailsPane viewer={viewer} /> : <TabPanes run={run} viewer={viewer} />}
          </Box>
        )}
      </Box>
      {viewer && showsClock && rows >= minTimelineRows && <PlaybackBar viewer={viewer} />}
    </Screen>
  )
}

/** The active tab, plus a related pane if there's space. Why has its own column, so it gets an overview here. */
function TabPanes({ run, viewer }: { run: RunState; viewer: RunViewerState }) {
  const tab = getActiveTab(run)
  switch (tab) {
    case 'Debrief':
      return null
    case 'Why':
      return <MessagesPane viewer={viewer} isFocused={false} />
    case 'Table':
      return <TablePane viewer={viewer} mode={run.tableMode} />
    case 'Network':
      return <NetworkPane viewer={viewer} isFocused />
    case 'Messages':
      return <MessagesPane viewer={viewer} isFocused />
    case 'Code':
      return <CodePanes run={run} viewer={viewer} />
    case 'Logs':
      return <LogsPane viewer={viewer} />
    case 'Checks':
      return <ChecksPane run={run} />
  }
}
