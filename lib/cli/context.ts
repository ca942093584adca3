import { isatty } from 'node:tty'
import { coloured, plain, wantsColour } from '../view/paint.ts'
import type { Pen } from '../view/pen.ts'
import { symbolsFor } from '../view/symbols.ts'
import type { Interruption } from './interruption.ts'
import type { Output } from './output.ts'

export type Environment = { readonly [name: string]: string | undefined }

/** The world that a command was started in, and all that it may do to it. */
export type Context = {
  cwd: string
  env: Environment
  /** Whether screens can be shown and keys read. */
  interactive: boolean
  /** What text on standard output is written with. Colour and signs that a pipe or a plain terminal has no use for are left out. */
  pen: Pen
  /** Whether standard error is a terminal, where a line may be written over. */
  messagesOnTerminal: boolean
  /** How many lines a terminal shows at once. */
  height: number
  /** Puts lines of the result on standard output. */
  print(...lines: string[]): void
  /** Prints a line of a machine protocol. Unlike the other methods, this bypasses `escapeOutput`. */
  printRaw(line: string): void
  /** Puts a sentence for the person on standard error. */
  say(sentence: string): void
  /** Writes to standard error without adding a newline. On a terminal, the text may redraw a status line. */
  tell(text: string): void
  /** Whether nobody reads the result any more. */
  abandoned(): boolean
  /** Aborts when somebody interrupts. */
  signal: AbortSignal
  /** Leaves signals, and errors that nothing caught, to whoever calls this. */
  handOver: Interruption['handOver']
  /** Has this done at the end, however that comes. */
  atEnd(cleanUp: () => void): void
  /** Milliseconds from any fixed point. */
  now(): number
  /** The time of day, ISO 8601. */
  date(): string
}

export function createContext(
  { env, cwd, stdout }: Pick<NodeJS.Process, 'env' | 'cwd' | 'stdout'>,
  given: { result: Output; messages: Output; interruption: Interruption; atEnd: Context['atEnd'] },
): Context {
  const { result, messages, interruption, atEnd } = given
  const [input, output, errors] = [isatty(0), isatty(1), isatty(2)]
  return {
    cwd: cwd(),
    env,
    // Ink draws nothing but the last frame where CI is set, and a dumb terminal cannot be drawn on.
    interactive: input && output && !env.CI && env.TERM !== 'dumb',
    pen: {
      width: (output && stdout.columns) || askedWidth(env),
      paint: output && wantsColour(env) ? coloured : plain,
      symbols: symbolsFor(env),
    },
    messagesOnTerminal: errors && env.TERM !== 'dumb',
    height: (output && stdout.rows) || 24,
    print: (...lines) => result.write(lines.map((line) => `${line}\n`).join(''), output ? 'colors' : 'none'),
    printRaw: (line) => result.writeRaw(`${line}\n`),
    say: (sentence) => messages.write(`${sentence}\n`, output ? 'colors' : 'none'),
    tell: (text) => messages.write(text, errors ? 'progress' : 'none'),
    abandoned: () => result.abandoned,
    signal: interruption.signal,
    handOver: interruption.handOver,
    atEnd,
    now: () => performance.now(),
    date: () => new Date().toISOString(),
  }
}

/** What COLUMNS asks for where there is no terminal to ask, within reason; otherwise what most terminals have. */
function askedWidth({ COLUMNS = '' }: Environment): number {
  const columns = Number(COLUMNS)
  return /^\d+$/.test(COLUMNS) && columns >= 20 && columns <= 500 ? columns : 80
}
