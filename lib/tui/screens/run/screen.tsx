import { Box, useWindowSize } from 'ink'
import { type ReactNode, useCallback } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap, wrap } from '../../../render/format/text.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { Lines, PaddedText } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { addNextStep } from '../../kit/keys/next-step.ts'
import { ExampleView } from '../../kit/panes/example.tsx'
import { LogsPane } from '../../kit/panes/messages.tsx'
import { NetworkPane } from '../../kit/panes/network.tsx'
import { renderSelectedNode } from '../../kit/panes/node-details.ts'
import { PlaybackBar } from '../../kit/panes/playback-bar.tsx'
import { TablePane } from '../../kit/panes/table.tsx'
import type { AppState } from '../../kit/store/state.ts'
import { ChecksPane } from './checks.tsx'
import { DebriefView } from './debrief.tsx'
import { getDisplay } from './display.ts'
import { createNameChecker, createWhyLoader } from './effects.ts'
import { GradingView } from './grading.tsx'
import { findProblemStep, getRunKeymap } from './keys.ts'
import { type RunScreenState, runSlot } from './slot.ts'
import { getActiveTab, listTabs, type RunState } from './state.ts'
import { describeRerun, ExampleLabel, formatStatus, RunLabel } from './status.tsx'
import { WhyPane } from './why.tsx'

export const runScreen = defineScreen(runSlot, {
  View: RunScreen,
  getKeymap: (screen, state) => addNextStep(getRunKeymap(screen.run, state), findProblemStep(screen)),
  effects: [createWhyLoader, createNameChecker],
})

const minTimelineRows = 18

/** `note` stays below every tab. */
export function RunScreen({
  screen: { run, title, example, isOutdated, answer },
  state,
  note,
}: ScreenProps<RunScreenState> & { note?: string | undefined }) {
  const theme = useTheme()
  const { columns } = useWindowSize()
  // The mark of an outdated result takes the place of its verdict.
  const status = isOutdated ? '' : formatStatus(run, theme, columns)
  const noteLines = note === undefined ? [] : wrap(note, columns - 2)
  return (
    <Screen title={title} status={status}>
      <Display run={run} state={state} isOwn={example === undefined} noteRows={noteLines.length} />
      <Box flexShrink={0} paddingX={1}>
        <Lines lines={noteLines} />
      </Box>
      {answer && !run.viewer?.isPlaying && (
        <Box flexShrink={0} paddingX={1}>
          <Lines lines={renderAnswer(answer, { ...theme, width: columns - 2 })} />
        </Box>
      )}
    </Screen>
  )
}

type DisplayProps = { run: RunState; state: AppState; isOwn: boolean; noteRows: number }

function Display({ run, state, isOwn, noteRows }: DisplayProps) {
  const { baseFolder, isScreenReader } = state
  const theme = useTheme()
  const { rows } = useWindowSize()
  const display = getDisplay(run)
  switch (display.kind) {
    case 'grading':
      return <GradingView run={run} />
    case 'debrief':
      return (
        <>
          <TabBar run={run} />
          <DebriefView report={display.report} debrief={display.debrief} isOwn={isOwn} noteRows={noteRows} />
        </>
      )
    case 'example':
      return (
        <>
          <TabBar run={run}>{!isScreenReader && <ExampleLabel example={display.example} />}</TabBar>
          <ExampleView example={display.example} />
        </>
      )
    case 'viewer': {
      const { viewer } = display
      const tab = getActiveTab(run)
      const hasClock = run.overlay || (tab !== 'Why' && tab !== 'Checks')
      return (
        <>
          <TabBar run={run}>{tab !== 'Checks' && <RunLabel run={run} />}</TabBar>
          {run.rerun && <PaddedText>{describeRerun(run, theme)}</PaddedText>}
          {run.overlay ? <DetailsPane viewer={viewer} /> : <TabPane run={run} baseFolder={baseFolder} />}
          {hasClock && rows >= minTimelineRows && <PlaybackBar viewer={viewer} />}
        </>
      )
    }
    case 'no-run':
      return <WhyPane run={run} baseFolder={baseFolder} />
  }
}

function TabBar({ run, children }: { run: RunState; children?: ReactNode }) {
  return (
    <Box height={1} flexShrink={0}>
      <Tabs names={listTabs(run)} selected={getActiveTab(run)} />
      {children}
    </Box>
  )
}

function TabPane({ run, baseFolder }: { run: RunState; baseFolder: string }) {
  const { viewer } = run
  const tab = getActiveTab(run)
  if (viewer === undefined || tab === 'Why' || tab === 'Debrief')
    return <WhyPane run={run} baseFolder={baseFolder} />
  switch (tab) {
    case 'Table':
      return <TablePane viewer={viewer} mode={run.tableMode} />
    case 'Network':
      return <NetworkPane viewer={viewer} isFocused />
    case 'Logs':
      return <LogsPane viewer={viewer} />
    case 'Checks':
      return <ChecksPane run={run} />
  }
}

function DetailsPane({ viewer }: { viewer: RunViewerState }) {
  const render = useCallback(
    (style: RenderOptions) =>
      renderSelectedNode(viewer, style).flatMap((line) => hardWrap(line, style.width)),
    [viewer],
  )
  return (
    <Pane title="Node state" isFocused>
      <ScrollText key={viewer.at} render={render} />
    </Pane>
  )
}
