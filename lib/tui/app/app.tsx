import { type AppProps, Box, Text, useApp, useStdin, useWindowSize } from 'ink'
import { type Ref, useImperativeHandle, useLayoutEffect, useMemo, useState } from 'react'
import { toDemonstrationStyle } from '../../render/print/task-overview.ts'
import { Footer } from '../kit/components/footer.tsx'
import { SaveStatusContext } from '../kit/components/screen.tsx'
import { PaddedText } from '../kit/components/text.tsx'
import { SessionContext, useSessionState } from '../kit/hooks/use-session.ts'
import { type Theme, ThemeContext } from '../kit/hooks/use-theme.ts'
import type { Keymap } from '../kit/keys/keymap.ts'
import { listFooterBindings } from '../kit/keys/next-step.ts'
import { readKeys } from '../kit/keys/read-keys.ts'
import type { AppState } from '../kit/store/state.ts'
import { isShrinking } from '../screens/run/reduce.ts'
import { getRun, runSlot } from '../screens/run/slot.ts'
import { isProblemRun } from '../screens/run/state.ts'
import { stepperSlot } from '../screens/stepper/state.ts'
import { describeSaveStatus } from './save-status.ts'
import { getKeymap, showScreen } from './screens.ts'
import type { TuiSession } from './session.ts'

const minSize = { columns: 40, rows: 12 }

/**
 * Animation and grading progress share the main thread with the checks, so they get a low frame rate. The shrinker needs
 * this thread between any two of its runs, so each frame then delays Why by all the time that it takes to draw.
 */
const getFrameMs = (state: AppState) => (isShrinking(getRun(state)) ? 200 : 100)

/** The stepper shows the run of the screen below it. */
function showsProblemRun({ stack }: AppState): boolean {
  const owner = stack.findLast((screen) => !stepperSlot.is(screen))
  return owner !== undefined && runSlot.is(owner) && isProblemRun(owner.run)
}

/** `ref` receives Ink's `suspendTerminal`, which only a component can get. */
export function App({ session, theme, ref }: { session: TuiSession; theme: Theme; ref?: Ref<AppProps> }) {
  const inkApp = useApp()
  useImperativeHandle(ref, () => inkApp, [inkApp])
  const state = useSessionState(session, getFrameMs)
  const { columns, rows } = useWindowSize()
  const demonstrationTheme = useMemo(() => toDemonstrationStyle(theme), [theme])
  const { stdin } = useStdin()
  useLayoutEffect(() => readKeys(stdin, session.press, session.paste), [stdin, session])
  return (
    <SessionContext value={session}>
      <ThemeContext value={showsProblemRun(state) ? demonstrationTheme : theme}>
        {/* On Windows, Ink clears the whole terminal for every frame that is as tall as the window. */}
        <Box flexDirection="column" height={Math.max(1, rows - 1)}>
          {columns < minSize.columns || rows < minSize.rows ? (
            // A resize clears the screen and Ink skips unchanged frames, so the text must depend on the size.
            <Text>
              This window is too small ({columns}x{rows}). The workbench needs {minSize.columns} columns and{' '}
              {minSize.rows} rows.
            </Text>
          ) : (
            <>
              <SaveStatusContext value={describeSaveStatus(state, theme)}>
                {showScreen(state).view}
              </SaveStatusContext>
              {state.notice !== '' && <PaddedText>{theme.paint('warn', state.notice)}</PaddedText>}
              <AppFooter session={session} keymap={getKeymap(state)} />
            </>
          )}
        </Box>
      </ThemeContext>
    </SessionContext>
  )
}

function AppFooter({ session, keymap }: { session: TuiSession; keymap: Keymap }) {
  const [hasMoreBelow, setHasMoreBelow] = useState(false)
  useLayoutEffect(() => {
    const update = () => setHasMoreBelow(session.unfinishedViews.size > 0)
    update()
    session.events.on('overflow', update)
    return () => void session.events.off('overflow', update)
  }, [session])
  return (
    <Footer
      bindings={listFooterBindings(keymap, hasMoreBelow)}
      instruction={hasMoreBelow ? undefined : keymap.instruction}
    />
  )
}
