import { isatty } from 'node:tty'
import { localizeCommands } from '../../course/launcher.ts'
import type { UserSession } from '../../course/workspace/learner.ts'
import { paintAnsi, paintPlain, shouldUseColor } from '../../render/format/paint.ts'
import type { RenderOptions } from '../../render/format/render-options.ts'
import { detectSymbols } from '../../render/format/symbols.ts'
import type { Step } from '../../rules/checks/steps.ts'
import type { InterruptListener } from './interruption.ts'
import type { OutputStream } from './output.ts'
import { findTerminalObstacles, type TerminalObstacle } from './terminal-obstacles.ts'

/** A command's access to the process: environment, output streams and signals. */
export type CliContext = UserSession & {
  /** A notice that was already printed, which the terminal UI repeats because it hides earlier output. */
  openingNotice?: string
  env: NodeJS.ProcessEnv
  /** Whether the terminal UI can draw and read keys. */
  interactive: boolean
  /** Why it can't. Empty if `interactive`. */
  terminalObstacles: TerminalObstacle[]
  /** The width, colors and glyphs that stdout supports. */
  style: RenderOptions
  stderrIsTty: boolean
  /** The terminal height, in rows. It's Infinity for a pipe or a file. */
  height: number
  print(...lines: string[]): void
  printJson(data: unknown): void
  /** Prints a line of a machine protocol. Unlike the other methods, this bypasses `escapeOutput`. */
  printRaw(line: string): void
  /** Writes without adding a newline. On a terminal, the text may redraw a status line. */
  writeStderr(text: string): void
  isStdoutClosed(): boolean
  releaseSignalHandlers: InterruptListener['releaseSignalHandlers']
  /** Registers a cleanup that runs when the command finishes, throws or is interrupted. */
  onExit(cleanUp: () => void): void
}

export function createContext(
  { env, cwd, stdout }: Pick<NodeJS.Process, 'env' | 'cwd' | 'stdout'>,
  io: {
    out: OutputStream
    err: OutputStream
    interruption: InterruptListener
    onExit: CliContext['onExit']
  },
): CliContext {
  const { out, err, interruption, onExit } = io
  const stdinIsTty = isatty(0)
  const stdoutIsTty = isatty(1)
  const stderrIsTty = isatty(2)
  const terminalObstacles = findTerminalObstacles(env, { stdin: stdinIsTty, stdout: stdoutIsTty })
  return {
    cwd: cwd(),
    env,
    interactive: terminalObstacles.length === 0,
    terminalObstacles,
    style: {
      width: (stdoutIsTty && stdout.columns) || getWidthFromEnv(env),
      paint: stdoutIsTty && shouldUseColor(env) ? paintAnsi : paintPlain,
      symbols: detectSymbols(env),
    },
    stderrIsTty: stderrIsTty && env.TERM !== 'dumb',
    get height() {
      return stdoutIsTty ? stdout.rows || 24 : Infinity
    },
    print: (...lines) =>
      out.write(lines.map((line) => `${line}\n`).join(''), stdoutIsTty ? 'colors' : 'none'),
    printJson: (data) => out.write(`${formatJsonOutput(data)}\n`),
    printRaw: (line) => out.writeRaw(`${line}\n`),
    notify: (message) => err.write(`${localizeCommands(message)}\n`, stdoutIsTty ? 'colors' : 'none'),
    writeStderr: (text) => err.write(text, stderrIsTty ? 'progress' : 'none'),
    isStdoutClosed: () => out.isClosed,
    signal: interruption.signal,
    releaseSignalHandlers: interruption.releaseSignalHandlers,
    onExit,
    now: () => performance.now(),
    date: () => new Date().toISOString(),
  }
}

function getWidthFromEnv({ COLUMNS = '' }: NodeJS.ProcessEnv): number {
  const columns = Number(COLUMNS)
  return /^\d+$/.test(COLUMNS) && columns >= 20 && columns <= 500 ? columns : 80
}

/** Several commands print steps, and this field matters only to our own diagrams. */
const layoutHint = 'restatesMessage' satisfies keyof Step
const timeField = /^(at|from|to|\w+At)$/
/** These hold a program's own data, in which a field name can mean anything. */
const dataField = /^(value|body|request|reply)$/

/** The output of `--json`. The negative times of a run's startup become 0. */
export function formatJsonOutput(output: unknown): string {
  const programData = new WeakSet<object>()
  function replace(this: object, key: string, value: unknown): unknown {
    if (programData.has(this) || dataField.test(key)) {
      if (typeof value === 'object' && value !== null) programData.add(value)
      return value
    }
    if (key === layoutHint) return undefined
    const isStartupTime = typeof value === 'number' && value < 0 && timeField.test(key)
    return isStartupTime ? 0 : value
  }
  return JSON.stringify(output, replace, 2)
}
