import { setImmediate as nextTurn } from 'node:timers/promises'
import type { TerminalSize } from './state.ts'

/** The first two are terminals, and the variable CI is unset: Ink draws nothing otherwise. */
export type TerminalStreams = {
  stdin: NodeJS.ReadStream
  stdout: NodeJS.WriteStream
  stderr: NodeJS.WriteStream
}

export function sizeOf({ columns, rows }: NodeJS.WriteStream): TerminalSize {
  return { columns: columns || 80, rows: rows || 24 }
}

/** The screens' hold on the terminal. Both may be called twice. */
export type Terminal = {
  /** Turns to the alternate screen, if that is to be used. */
  enter(): void
  /** Gives back what the screens took: screen, cursor, line editing. Does its work at once, so that it may come last. */
  leave(): void
}

export function createTerminal(
  stdin: NodeJS.ReadStream,
  stdout: NodeJS.WriteStream,
  alternate: boolean,
): Terminal {
  let entered = false
  // Terminals rewrap the old frame on a resize, so Ink can't tell how many rows to erase.
  const clear = () => alternate && stdout.write(clearScreen)
  return {
    enter() {
      entered = true
      // Ink does so too, but only after its first frame: keys typed until then would show up in it.
      stdin.setRawMode?.(true)
      stdout.write(bracketedPaste + (alternate ? alternateScreen + clearScreen + hideCursor : ''))
      stdout.on('resize', clear)
    },
    leave() {
      if (!entered) return
      entered = false
      stdout.off('resize', clear)
      stdin.setRawMode?.(false)
      if (!stdout.destroyed)
        stdout.write(endOfUpdate + plainPaste + showCursor + (alternate ? normalScreen : ''))
    },
  }
}

/**
 * Stops reading the keyboard, so that another program may. Taking Ink's listener away is not enough, and a stream that
 * was read by "readable" events does not know that it can be paused before a turn of the event loop has passed.
 */
export async function stopReading(stdin: NodeJS.ReadStream): Promise<void> {
  await nextTurn()
  stdin.resume()
  stdin.pause()
  await nextTurn()
}

/** When the window gets shorter than the last frame, Ink 6.8 clears the screen and also erases the user's scrollback. */
export function preserveScrollback(stdout: NodeJS.WriteStream): NodeJS.WriteStream {
  const write = (text: string, onWritten?: () => void) =>
    stdout.write(text.replace(eraseScrollback, ''), onWritten)
  return new Proxy(stdout, {
    get(target, name) {
      if (name === 'write') return write
      const value: unknown = Reflect.get(target, name, target)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}

/** The terminal then says where pasted text begins and ends, so that it is not taken for keys. */
const bracketedPaste = '\u001b[?2004h'
const plainPaste = '\u001b[?2004l'
const alternateScreen = '\u001b[?1049h'
const normalScreen = '\u001b[?1049l'
/** And the cursor to the first line. */
const clearScreen = '\u001b[2J\u001b[H'
const eraseScrollback = '\u001b[3J'
const hideCursor = '\u001b[?25l'
const showCursor = '\u001b[?25h'
/** A terminal shows what comes between these two all at once. */
const endOfUpdate = '\u001b[?2026l'
