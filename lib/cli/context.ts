import { isatty } from 'node:tty'
import { paintAnsi, paintPlain, shouldUseColor } from '../ui/text/paint.ts'
import type { RenderOptions } from '../ui/text/render-options.ts'
import { detectSymbols } from '../ui/text/symbols.ts'
import type { InterruptListener } from './interruption.ts'
import type { OutputStream } from './output.ts'

export type Environment = { readonly [name: string]: string | undefined }

/** The world that a command was started in, and all that it may do to it. */
export type CliContext = {
  cwd: string
  env: Environment
  /** Whether screens can be shown and keys read. */
  interactive: boolean
  /** What text on standard output is written with. Colour and signs that a pipe or a plain terminal has no use for are left out. */
  style: RenderOptions
  /** Whether standard error is a terminal, where a line may be written over. */
  stderrIsTty: boolean
  /** How many lines a terminal shows at once. */
  height: number
  /** Puts lines of the result on standard output. */
  print(...lines: string[]): void
  /** Prints a line of a machine protocol. Unlike the other methods, this bypasses `escapeOutput`. */
  printRaw(line: string): void
  /** Puts a sentence for the person on standard error. */
  notify(sentence: string): void
  /** Writes to standard error without adding a newline. On a terminal, the text may redraw a status line. */
  writeStderr(text: string): void
  /** Whether nobody reads the result any more. */
  isStdoutClosed(): boolean
  /** Aborts when somebody interrupts. */
  signal: AbortSignal
  /** Leaves signals, and errors that nothing caught, to whoever calls this. */
  releaseSignalHandlers: InterruptListener['releaseSignalHandlers']
  /** Has this done at the end, however that comes. */
  onExit(cleanUp: () => void): void
  /** Milliseconds from any fixed point. */
  now(): number
  /** The time of day, ISO 8601. */
  date(): string
}

export function createContext(
  { env, cwd, stdout }: Pick<NodeJS.Process, 'env' | 'cwd' | 'stdout'>,
  given: {
    out: OutputStream
    err: OutputStream
    interruption: InterruptListener
    onExit: CliContext['onExit']
  },
): CliContext {
  const { out, err, interruption, onExit } = given
  const [input, output, errors] = [isatty(0), isatty(1), isatty(2)]
  return {
    cwd: cwd(),
    env,
    // Ink draws nothing but the last frame where CI is set, and a dumb terminal cannot be drawn on.
    interactive: input && output && !env.CI && env.TERM !== 'dumb',
    style: {
      width: (output && stdout.columns) || askedWidth(env),
      paint: output && shouldUseColor(env) ? paintAnsi : paintPlain,
      symbols: detectSymbols(env),
    },
    stderrIsTty: errors && env.TERM !== 'dumb',
    height: (output && stdout.rows) || 24,
    print: (...lines) => out.write(lines.map((line) => `${line}\n`).join(''), output ? 'colors' : 'none'),
    printRaw: (line) => out.writeRaw(`${line}\n`),
    notify: (sentence) => err.write(`${sentence}\n`, output ? 'colors' : 'none'),
    writeStderr: (text) => err.write(text, errors ? 'progress' : 'none'),
    isStdoutClosed: () => out.isClosed,
    signal: interruption.signal,
    releaseSignalHandlers: interruption.releaseSignalHandlers,
    onExit,
    now: () => performance.now(),
    date: () => new Date().toISOString(),
  }
}

/** What COLUMNS asks for where there is no terminal to ask, within reason; otherwise what most terminals have. */
function askedWidth({ COLUMNS = '' }: Environment): number {
  const columns = Number(COLUMNS)
  return /^\d+$/.test(COLUMNS) && columns >= 20 && columns <= 500 ? columns : 80
}
