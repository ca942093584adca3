import { Box, Text, useWindowSize } from 'ink'
import { formatExactTime } from '../../../common/format.ts'
import { measureWidth } from '../../../render/format/text.ts'
import { buildTimeline } from '../../../render/viewer/timeline.ts'
import { Footer } from '../../kit/components/footer.tsx'
import { Screen, StatusLine, Tabs } from '../../kit/components/screen.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import { listOffered } from '../../kit/keys/keymap.ts'
import { TimeAxis } from '../../kit/panes/playback-bar.tsx'
import { ChallengeBrief, formatChallengeTitle, formatScore } from './challenge.tsx'
import { getShownViewer } from './challenge-state.ts'
import {
  createAttackCodeLoader,
  createPlayDriver,
  createPlayTicker,
  createWinRecorders,
  loadChallenge,
  loadPlayground,
} from './effects.ts'
import { getPlayKeymap } from './keys.ts'
import { ErrorPane, Feedback } from './messages.tsx'
import { RecentActions, TabPanes } from './panes.tsx'
import { PickerPane } from './picker-pane.tsx'
import { playSlot } from './reduce.ts'
import {
  getClock,
  getVerdict,
  hasError,
  isClockRunning,
  listPlayTabs,
  type PlayState,
  showsHistory,
} from './state.ts'
import { formatClusterStatus, formatFaultList, listFaultLabels } from './status.ts'

export const playScreen = defineScreen(playSlot, {
  View: PlayScreen,
  getKeymap: getPlayKeymap,
  effects: [createPlayDriver, createPlayTicker, createWinRecorders, createAttackCodeLoader],
  opensOn: { playground: loadPlayground, challenge: loadChallenge },
})

const minRoomyRows = 22
const minRoomyChallengeRows = 32

function PlayScreen({ screen: play, state }: ScreenProps<PlayState>) {
  const theme = useTheme()
  const { columns, rows } = useWindowSize()
  const { isScreenReader } = state
  const { paint, symbols } = theme
  const { task, viewer, picker, isReference, challenge } = play
  const name =
    columns < 60 ? `Play ${task.number}` : `Playground${symbols.separator}${task.number} ${task.title}`
  const title = challenge ? formatChallengeTitle({ play, challenge }, theme) : name
  const score = challenge ? formatScore({ play, challenge }, theme) + symbols.separator : ''
  const hasWon = getVerdict(play)?.kind === 'won'
  const faults = listFaultLabels(play)
  const noFaults = challenge ? 'No active faults' : 'No faults'
  const clusterStatus = viewer ? formatClusterStatus(viewer, theme, columns < 70) : ''
  // The status line's padding and gap take 4 columns.
  const faultList = formatFaultList(faults, columns - 4 - measureWidth(clusterStatus), symbols.separator)
  // A challenge needs rows for its goal, and its table shows the same faults.
  const isRoomy = rows >= (challenge ? minRoomyChallengeRows : minRoomyRows)
  const showsActions = !picker && play.tab === 'Cluster' && !hasError(play) && !showsHistory(play)
  const hasRoomForProgramName = columns >= 80 || isScreenReader
  const showsStatus = picker?.kind !== 'stub' && (!challenge || isRoomy || isScreenReader)
  return (
    <Screen title={title} status={score + formatClock(play, theme)}>
      {challenge && <ChallengeBrief play={play} challenge={challenge} />}
      <Box height={1} flexShrink={0} justifyContent="space-between" paddingRight={1} overflowY="hidden">
        <Tabs names={listPlayTabs(play)} selected={play.tab} />
        {!challenge && hasRoomForProgramName && (
          <Text>{paint('quiet', isReference ? 'reference solution' : 'your program')}</Text>
        )}
      </Box>
      <Box flexGrow={1} flexBasis={0} overflowY="hidden">
        {picker ? (
          <PickerPane state={state} play={play} picker={picker} />
        ) : (
          <TabPanes play={{ ...play, viewer: getShownViewer(play) }} />
        )}
      </Box>
      {!picker && <ErrorPane play={play} />}
      {showsActions && rows >= minRoomyRows && <RecentActions play={play} />}
      {viewer && showsStatus && (
        <StatusLine left={faults.length === 0 ? noFaults : paint('warn', faultList)} right={clusterStatus} />
      )}
      {viewer && isRoomy && <TimeAxis viewer={{ ...viewer, timeline: buildTimeline([0, play.reached]) }} />}
      {state.notice === '' && <Feedback play={play} isScreenReader={isScreenReader} />}
      {!picker && !hasWon && rows >= 16 && (
        <Footer bindings={listOffered(getPlayKeymap(play, state), 'above-footer')} />
      )}
    </Screen>
  )
}

function formatClock(play: PlayState, { paint, symbols }: Theme): string {
  const { speed, hasTraffic, isBehind, reached } = play
  const at = getClock(play)
  const isRunning = isClockRunning(play)
  const time = formatExactTime(at) + (at >= 0 && at < reached - 1 ? ` of ${formatExactTime(reached)}` : '')
  return [
    hasTraffic && 'traffic on',
    isRunning && isBehind && paint('warn', 'slowed'),
    speed !== 1 && (speed < 1 ? `1/${1 / speed}x` : `${speed}x`),
    paint('strong', `${isRunning ? symbols.play : 'paused at'} ${time}`),
  ]
    .filter(Boolean)
    .join(symbols.separator)
}
