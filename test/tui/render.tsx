import { stripVTControlCharacters } from 'node:util'
import { Text } from 'ink'
import { render } from 'ink-testing-library'
import { act, type ReactElement } from 'react'
import { onTestFinished, vi } from 'vitest'
import { paintPlain } from '../../lib/render/format/paint.ts'
import { screenReaderSymbols, unicodeSymbols } from '../../lib/render/format/symbols.ts'
import { App } from '../../lib/tui/app/app.tsx'
import type { LeaveRequest } from '../../lib/tui/app/input.ts'
import { createSession } from '../../lib/tui/app/session.ts'
import { preloadMarkdown } from '../../lib/tui/kit/hooks/use-markdown.ts'
import type { TuiServices } from '../../lib/tui/kit/store/services.ts'
import { fakeServices } from './fakes.ts'
import { toKeys } from './start-session.ts'

const defaultSize = { columns: 80, rows: 24 }

/** Runs `action`, and waits until React has rendered its effects. */
async function settle(action: () => void): Promise<void> {
  Reflect.set(globalThis, 'IS_REACT_ACT_ENVIRONMENT', true)
  await act(async () => {
    action()
    // Queued after the timer that batches key presses.
    await new Promise((resolve) => setTimeout(resolve))
  })
  Reflect.set(globalThis, 'IS_REACT_ACT_ENVIRONMENT', false)
}

/**
 * ink-testing-library keeps every instance for the life of the process, and with it a test's session and traces. React
 * keeps the last two trees, and the stacks that rendered them, so the callback must not share a scope with the element.
 */
function emptyAfterTest(ink: ReturnType<typeof render>): void {
  onTestFinished(() => {
    ink.rerender(<Text />)
    ink.rerender(<Text />)
    ink.unmount()
    ink.cleanup()
    ink.frames.length = 0
  })
}

/** Renders with ink-testing-library, in a window of the given size. */
export async function renderAt(element: ReactElement, { columns, rows } = defaultSize) {
  const ink = render(<Text />)
  Object.defineProperties(ink.stdout, { columns: { value: columns }, rows: { value: rows } })
  ink.stdout.setMaxListeners(0)
  emptyAfterTest(ink)
  await settle(() => ink.rerender(element))
  return { ...ink, text: () => stripVTControlCharacters(ink.lastFrame() ?? '') }
}

/** Renders the whole UI. `press` takes key names or actions (see `toKeys`), and resolves to the frame that shows the latest state. */
export async function renderApp(
  changes: Partial<TuiServices> = {},
  size = defaultSize,
  isScreenReader = false,
) {
  await preloadMarkdown()
  const services = fakeServices(changes)
  const leaveRequests: LeaveRequest[] = []
  const session = createSession(services, {
    size,
    isScreenReader,
    onLeave: (request) => leaveRequests.push(request),
  })
  // ink-testing-library has no option for this.
  vi.stubEnv('INK_SCREEN_READER', String(isScreenReader))
  onTestFinished(() => void vi.unstubAllEnvs())
  onTestFinished(session.close)
  const ink = await renderAt(
    <App
      session={session}
      theme={{ paint: paintPlain, symbols: isScreenReader ? screenReaderSymbols : unicodeSymbols }}
    />,
    size,
  )
  const press = async (...keys: string[]) => {
    for (const key of keys.flatMap(toKeys)) await settle(() => session.press(key))
    await settle(() => session.events.emit('input'))
    return ink.text()
  }
  return { ...ink, session, services, press, leaveRequests }
}
