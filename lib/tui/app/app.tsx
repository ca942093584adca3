import { Box, Text } from 'ink'
import { Footer } from '../kit/components/footer.tsx'
import { useKeys } from '../kit/hooks/use-keys.ts'
import { SessionContext, useSessionState } from '../kit/hooks/use-session.ts'
import { type Theme, ThemeContext } from '../kit/hooks/use-theme.ts'
import { useWindowSize } from '../kit/hooks/use-window-size.ts'
import { listOffered } from '../kit/keys/keymap.ts'
import { type AppState, getScreen } from '../kit/store/state.ts'
import { ActionListScreen } from '../screens/actions/screen.tsx'
import { ChallengesScreen } from '../screens/challenges/screen.tsx'
import { EndingScreen } from '../screens/ending/screen.tsx'
import { FanoutScreen } from '../screens/fanout/screen.tsx'
import { HelpScreen } from '../screens/help/screen.tsx'
import { HintsScreen } from '../screens/hints/screen.tsx'
import { LwwScreen } from '../screens/lww/screen.tsx'
import { PlayScreen } from '../screens/playground/screen.tsx'
import { RepairScreen } from '../screens/repair/screen.tsx'
import { RunScreen } from '../screens/run/screen.tsx'
import { SolutionScreen } from '../screens/solution/screen.tsx'
import { StepperScreen } from '../screens/stepper/screen.tsx'
import { StudyScreen } from '../screens/study/screen.tsx'
import { TaskScreen } from '../screens/task/screen.tsx'
import { TrackScreen } from '../screens/track/screen.tsx'
import { getKeymap } from './screens.ts'
import type { TuiSession } from './session.ts'

const minSize = { columns: 40, rows: 12 }

function CurrentScreen({ state }: { state: AppState }) {
  const screen = getScreen(state)
  switch (screen.kind) {
    case 'track':
      return <TrackScreen screen={screen} state={state} />
    case 'task':
      return <TaskScreen screen={screen} state={state} />
    case 'result':
    case 'run':
      return <RunScreen screen={screen} state={state} />
    case 'stepper':
      return <StepperScreen screen={screen} state={state} />
    case 'hints':
      return <HintsScreen screen={screen} state={state} />
    case 'solution':
      return <SolutionScreen screen={screen} state={state} />
    case 'play':
      return <PlayScreen screen={screen} state={state} />
    case 'challenges':
      return <ChallengesScreen screen={screen} state={state} />
    case 'repair':
      return <RepairScreen screen={screen} state={state} />
    case 'fanout':
      return <FanoutScreen screen={screen} state={state} />
    case 'lww':
      return <LwwScreen screen={screen} state={state} />
    case 'study':
      return <StudyScreen screen={screen} state={state} />
    case 'ending':
      return <EndingScreen screen={screen} state={state} />
    case 'help':
      return <HelpScreen screen={screen} state={state} />
    case 'actions':
      return <ActionListScreen screen={screen} state={state} />
  }
}

export function App({ session, theme }: { session: TuiSession; theme: Theme }) {
  const state = useSessionState(session)
  const { columns, rows } = useWindowSize()
  useKeys(session.press, session.paste)
  return (
    <SessionContext value={session}>
      <ThemeContext value={theme}>
        {/* Ink clears the whole terminal for every frame that is as tall as the window. */}
        <Box flexDirection="column" height={Math.max(1, rows - 1)}>
          {columns < minSize.columns || rows < minSize.rows ? (
            // A resize clears the screen and Ink skips unchanged frames, so the text must depend on the size.
            <Text>
              This window is too small ({columns}x{rows}). The workbench needs {minSize.columns} columns and{' '}
              {minSize.rows} rows.
            </Text>
          ) : (
            <>
              <CurrentScreen state={state} />
              {state.notice !== '' && (
                <Box flexShrink={0} paddingX={1}>
                  <Text>{theme.paint('warn', state.notice)}</Text>
                </Box>
              )}
              <Footer bindings={listOffered(getKeymap(state))} />
            </>
          )}
        </Box>
      </ThemeContext>
    </SessionContext>
  )
}
