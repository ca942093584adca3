import { readSync } from 'node:fs'
import { StringDecoder } from 'node:string_decoder'
import pty from '@lydell/node-pty'
import xterm from '@xterm/headless'
import { isWindows } from '../../support/platform.ts'
import { v8Flags } from '../../support/v8-flags.ts'

export type Size = { columns: number; rows: number }

export type Frame = { size: Size; lines: string[] }

/** A process running in a pseudoterminal, with an emulator that interprets its output. */
export type Terminal = {
  readonly pid: number
  /** Gives access to colors and the scrollback. */
  readonly emulator: xterm.Terminal
  /** The visible lines. */
  screen(): string[]
  isAlternateScreen(): boolean
  /** The raw output so far. */
  output(): string
  /** Every complete frame drawn on the alternate screen. */
  readonly frames: Frame[]
  /** Calls the listener while the emulator still shows the frame. Returns a function that unsubscribes. */
  onFrame(listener: (frame: Frame) => void): () => void
  press(...keys: string[]): void
  /** Presses the keys once, and then waits like `waitForText`. */
  pressAndWait(keys: string, expected: string | RegExp): Promise<void>
  resize(size: Size): void
  signal(name: string): void
  /** Hangs up, like closing the window. */
  close(): void
  /** Resolves when the screen contains the text. Ignores partly drawn frames. */
  waitForText(text: string | RegExp): Promise<void>
  /** Resolves when the latest frame matches. Right after a resize, frames may still have the old layout. */
  waitForFrame(predicate: (frame: Frame) => boolean): Promise<void>
  readonly exited: Promise<{ exitCode: number; signal?: number | undefined }>
}

/** Ink wraps each frame in this terminal mode, which marks its boundaries however the output is chunked. */
const synchronizedOutputMode = 2026
const timeoutMs = 60_000

const running = new Set<pty.IPty>()

export function startInTerminal(
  command: string,
  args: string[],
  size: Size,
  env: NodeJS.ProcessEnv,
  cwd = process.cwd(),
): Terminal {
  const { CI: _, NO_COLOR: __, FORCE_COLOR: ___, ...inherited } = process.env
  const child = pty.spawn(command, command === process.execPath ? [...v8Flags, ...args] : args, {
    cwd,
    cols: size.columns,
    rows: size.rows,
    name: 'xterm-256color',
    encoding: null,
    env: { ...inherited, LC_ALL: 'C.UTF-8', ...env } as { [name: string]: string },
  })
  running.add(child)
  const emulator = new xterm.Terminal({ cols: size.columns, rows: size.rows, allowProposedApi: true })
  const frames: Terminal['frames'] = []
  let output = ''
  let isDrawing = false
  const waiters = new Set<() => void>()
  const frameListeners = new Set<(frame: Frame) => void>()

  const readLines = () => {
    const { active } = emulator.buffer
    return Array.from(
      { length: emulator.rows },
      (_, row) => active.getLine(active.baseY + row)?.translateToString(true) ?? '',
    )
  }
  const checkWaiters = () => {
    for (const check of waiters) check()
  }
  const waitUntil = (condition: () => boolean, description: string) =>
    new Promise<void>((resolve, reject) => {
      const timer = setTimeout(() => {
        waiters.delete(check)
        reject(
          new Error(`Timed out waiting for ${description}. The screen shows:\n${readLines().join('\n')}`),
        )
      }, timeoutMs)
      const check = () => {
        if (isDrawing || !condition()) return
        clearTimeout(timer)
        waiters.delete(check)
        resolve()
      }
      waiters.add(check)
      check()
    })
  const waitForText = (expected: string | RegExp) =>
    waitUntil(() => {
      const text = readLines().join('\n')
      return typeof expected === 'string' ? text.includes(expected) : expected.test(text)
    }, `${expected}`)
  const isAlternateScreen = () => emulator.buffer.active.type === 'alternate'
  emulator.parser.registerCsiHandler({ prefix: '?', final: 'h' }, ([mode]) => {
    if (mode === synchronizedOutputMode) isDrawing = true
    return false
  })
  emulator.parser.registerCsiHandler({ prefix: '?', final: 'l' }, ([mode]) => {
    if (mode !== synchronizedOutputMode || !isDrawing) return false
    isDrawing = false
    if (isAlternateScreen()) {
      const frame = { size: { columns: emulator.cols, rows: emulator.rows }, lines: readLines() }
      frames.push(frame)
      for (const listener of frameListeners) listener(frame)
    }
    checkWaiters()
    return false
  })
  onOutput(child, (data) => {
    output += data
    emulator.write(data, checkWaiters)
  })
  const exited = new Promise<{ exitCode: number; signal?: number | undefined }>((resolve) => {
    child.onExit((exit) => {
      running.delete(child)
      emulator.write('', () => {
        resolve(exit)
        checkWaiters()
      })
    })
  })

  return {
    pid: child.pid,
    emulator,
    screen: readLines,
    isAlternateScreen,
    output: () => output,
    frames,
    onFrame(listener) {
      frameListeners.add(listener)
      return () => void frameListeners.delete(listener)
    },
    press: (...keys) => child.write(keys.join('')),
    pressAndWait(keys, expected) {
      child.write(keys)
      return waitForText(expected)
    },
    resize({ columns, rows }) {
      emulator.resize(columns, rows)
      child.resize(columns, rows)
    },
    signal: (name) => child.kill(name),
    close: () => (child as pty.IPty & { destroy(): void }).destroy(),
    waitForText,
    waitForFrame: (predicate) =>
      waitUntil(() => {
        const frame = frames.at(-1)
        return frame !== undefined && predicate(frame)
      }, `a frame matching ${predicate}`),
    exited,
  }
}

/** Kills any processes that a failed test left running. */
export function killAllTerminals(): void {
  for (const child of running) child.kill(isWindows ? undefined : 'SIGKILL')
}

/**
 * Linux returns at most 4 KB per read of a pseudoterminal, and libuv takes a short read after a hangup for the end of the
 * stream. Without the final reads here, a busy machine loses whatever a process wrote just before it exited.
 * Spawn the child with `encoding: null`.
 */
export function onOutput(child: pty.IPty, listener: (text: string) => void): void {
  const decoder = new StringDecoder('utf8')
  const stream = child as pty.IPty & { fd: number; on(event: 'end', listener: () => void): void }
  child.onData((data) => listener(decoder.write(data)))
  stream.on('end', () => {
    const buffer = Buffer.alloc(4096)
    for (let size = tryRead(stream.fd, buffer); size > 0; size = tryRead(stream.fd, buffer))
      listener(decoder.write(buffer.subarray(0, size)))
  })
}

function tryRead(fd: number, buffer: Buffer): number {
  try {
    return readSync(fd, buffer)
  } catch {
    // A drained pseudoterminal fails with EIO instead of returning 0.
    return 0
  }
}
