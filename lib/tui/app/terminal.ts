import type { EventEmitter } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { TerminalSize } from '../kit/store/state.ts'

/** Ink requires that stdin and stdout are TTYs and that `CI` is unset. */
export type TerminalStreams = {
  stdin: NodeJS.ReadStream
  stdout: NodeJS.WriteStream
  stderr: NodeJS.WriteStream
}

export function getTerminalSize({ columns, rows }: NodeJS.WriteStream): TerminalSize {
  return { columns: columns || 80, rows: rows || 24 }
}

/**
 * Switches reading, raw mode, bracketed paste and, optionally, the alternate screen on and off. Ink's `alternateScreen`
 * option doesn't move the cursor to the top, so a frame would start on the prompt's row.
 */
export function createTerminal({ stdin, stdout }: TerminalStreams, isFullScreen: boolean) {
  let entered = false
  // Terminals rewrap the old frame on a resize, so Ink can't tell how many rows to erase.
  const clear = () => isFullScreen && stdout.write(clearScreen)
  return {
    isEntered: () => entered,
    enter() {
      entered = true
      stdin.setRawMode?.(true)
      stdin.resume()
      stdout.write(enableBracketedPaste + (isFullScreen ? alternateScreen + clearScreen + hideCursor : ''))
      stdout.on('resize', clear)
    },
    /** Synchronous and idempotent, so it's safe in an exit handler. */
    leave() {
      if (!entered) return
      entered = false
      stdout.off('resize', clear)
      while (stdout.writableCorked) stdout.uncork()
      if (!stdout.destroyed)
        stdout.write(endOfUpdate + disableBracketedPaste + showCursor + (isFullScreen ? normalScreen : ''))
      // An editor shares stdin, and must get every key.
      stdin.pause()
      // Last, because this stops the process if the shell has already taken the terminal back.
      stdin.setRawMode?.(false)
    },
  }
}

type JobControlHandlers = { onSuspend(): void; onResume(): void }

/** Calls `onSuspend` before SIGTSTP stops the process, and `onResume` after any stop. */
export function listenForJobControl(
  signals: Pick<EventEmitter, 'on' | 'off'>,
  { onSuspend, onResume }: JobControlHandlers,
) {
  let isContinued = false
  const resume = () => {
    isContinued = true
    onResume()
  }
  const stopJob = () => {
    // Without a listener, SIGTSTP stops the process. Unlike SIGSTOP, it's ignored if no shell could resume us.
    unsubscribe()
    // The shell may see only a launcher such as npx. If we stopped without it, nothing would resume us.
    process.kill(0, 'SIGTSTP')
    subscribe()
    resume()
  }
  const onStopSignal = async () => {
    isContinued = false
    onSuspend()
    // npx stops before we do, so `fg` may have run by now. It takes two turns to be sure that signals were polled.
    await nextTurn()
    await nextTurn()
    // If `fg` arrives just after this check, the whole job stops again, and needs a second `fg`.
    if (!isContinued) stopJob()
  }
  const subscribe = () => void signals.on('SIGTSTP', onStopSignal).on('SIGCONT', resume)
  const unsubscribe = () => void signals.off('SIGTSTP', onStopSignal).off('SIGCONT', resume)
  subscribe()
  return {
    unsubscribe,
    /** Does what Ctrl-Z does outside raw mode. Windows has no job control, so there it does nothing. */
    suspend() {
      if (process.platform === 'win32') return
      onSuspend()
      stopJob()
    },
  }
}

/**
 * The stream that Ink draws on. It gives a terminal that reports 0×0 the default size, where Ink would run `tput` for
 * every frame. It also drops Ink's output while `canDraw` is false, so that it can't draw over the shell.
 */
export function adaptForInk(stdout: NodeJS.WriteStream, canDraw = () => true): NodeJS.WriteStream {
  // Every `useWindowSize` adds a listener, and Node.js warns above ten.
  stdout.setMaxListeners(0)
  const write = (text: string, onWritten?: () => void) => stdout.write(canDraw() ? text : '', onWritten)
  return new Proxy(stdout, {
    get(target, name) {
      if (name === 'write') return write
      if (name === 'columns' || name === 'rows') return getTerminalSize(target)[name]
      const value: unknown = Reflect.get(target, name, target)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}

/** Makes the terminal delimit pasted text, so that it isn't mistaken for key presses. */
const enableBracketedPaste = '\u001b[?2004h'
const disableBracketedPaste = '\u001b[?2004l'
const alternateScreen = '\u001b[?1049h'
const normalScreen = '\u001b[?1049l'
const clearScreen = '\u001b[2J\u001b[H'
const hideCursor = '\u001b[?25l'
const showCursor = '\u001b[?25h'
/** Ends synchronized output, in case Ink was interrupted during a frame. */
const endOfUpdate = '\u001b[?2026l'
