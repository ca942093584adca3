import { frameOf, spokenFrameOf } from './frame.ts'
import type { InputHandlers, Mounted } from './picture.tsx'
import { screenUpdate } from './screen-update.ts'
import type { TuiSession } from './session.ts'
import { sizeOf, type TerminalStreams } from './terminal.ts'

/** The session on the terminal, until it ends or an editor takes over. */
export type Drawing = {
  /** Resolves when keys are being read. */
  ready: Promise<void>
  redraw(): void
  end(): void
}

/** On the alternate screen the first frame is drawn before Ink has loaded; keys typed meanwhile wait in the terminal. */
export function startDrawing(
  session: TuiSession,
  streams: TerminalStreams,
  {
    alternate,
    input,
    onError,
  }: { alternate: boolean; input: InputHandlers; onError: (error: unknown) => void },
): Drawing {
  const { stdout } = streams
  const { spoken } = session.tools
  let ink: Mounted | undefined
  let shown: string[] | undefined
  let ended = false
  const redraw = () => {
    if (ended) return
    try {
      const lines = (spoken ? spokenFrameOf : frameOf)(session.state, session.tools)
      if (alternate) stdout.write(screenUpdate(shown, lines))
      else ink?.show(lines)
      shown = lines
    } catch (error) {
      onError(error)
    }
  }
  const resized = () => {
    shown = undefined
    session.resize(sizeOf(stdout))
    redraw()
  }
  // Before Ink's own listener, which draws what it has.
  stdout.on('resize', resized)
  redraw()
  return {
    ready: import('./picture.tsx').then(({ mount }) => {
      ink = mount(streams, input, spoken)
      redraw()
    }),
    redraw,
    end() {
      ended = true
      stdout.off('resize', resized)
      ink?.unmount()
      // For a screen reader Ink leaves the cursor at the end of its last line.
      if (spoken) stdout.write('\n')
    },
  }
}
