import { LibraryLogFilter } from '../program/library-logs.ts'
import type { GoContext } from '../realm/bridge.ts'
import { nullFd } from './files.ts'
import { LineReader } from './line-reader.ts'

/** How much of a line, and of the output from before the latest input, can explain an exit. */
const tailLength = 16_000
/** A crash prints its reason, and then up to 100 frames of each goroutine. */
const maxCrashLength = 1_000_000

/** Turns what a Go node writes to stderr and to files into its logs. */
export class GoLogs {
  readonly library: LibraryLogFilter
  readonly #context: GoContext
  readonly #stderr: LineReader
  readonly #files: LineReader
  #lastWritten: LineReader | undefined
  /** The latest lines, including those that the run had no room for, but not the library's routine ones. */
  #tail = ''

  constructor(node: string, context: GoContext) {
    this.library = new LibraryLogFilter(node)
    this.#context = context
    const createReader = () => new LineReader(context.decodeUtf8, (line) => this.#addLine(line), tailLength)
    this.#stderr = createReader()
    this.#files = createReader()
  }

  /** Call it for each line that is written to the node's stdin. */
  expectInput(): void {
    this.library.expectInput()
    this.#trimTail(tailLength)
  }

  write(fd: number, bytes: Uint8Array): void {
    if (fd === nullFd) return
    this.#lastWritten = fd === 2 ? this.#stderr : this.#files
    // The program's text without a newline would join the library's next line, and be hidden with it.
    if (this.#lastWritten.hasPartialLine && /(Received|Sent) \{/.test(this.#context.decodeUtf8(bytes)))
      this.#lastWritten.flush()
    this.#lastWritten.write(bytes)
  }

  /** Returns the last output of a program that has exited, which has the reason. */
  finish(): string {
    this.#lastWritten?.flush()
    return this.#tail
  }

  #addLine(line: string): void {
    const isRoutine = this.library.matches(line)
    if (!isRoutine) {
      this.#trimTail(maxCrashLength)
      this.#tail += `${line.slice(0, tailLength)}\n`
    }
    if (!isRoutine || this.#context.keepsLibraryLogs) this.#context.offerLog(line)
  }

  #trimTail(length: number): void {
    if (this.#tail.length > 2 * length) this.#tail = this.#tail.slice(-length)
  }
}
