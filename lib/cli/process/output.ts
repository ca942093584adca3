import type { Writable } from 'node:stream'
import { type AllowedSequences, escapeOutput } from './escape-output.ts'

/** Wraps stdout or stderr, and remembers the first write error instead of throwing it. */
export class OutputStream {
  readonly #open: () => Writable
  #stream: Writable | undefined
  #error: NodeJS.ErrnoException | undefined

  /** `open` is called on the first write, because Node.js creates its standard streams lazily and that takes time. */
  constructor(open: () => Writable) {
    this.#open = open
  }

  /** Whether the reader closed the pipe, as `head` does. */
  get isClosed(): boolean {
    return this.#error?.code === 'EPIPE'
  }

  /** Any output may quote a learner's text, so it is escaped here, after all wrapping and formatting. */
  write(text: string, allow?: AllowedSequences): void {
    this.writeRaw(escapeOutput(text, allow))
  }

  writeRaw(text: string): void {
    if (this.#error === undefined) this.#getStream().write(text)
  }

  /** Waits for pending writes and resolves to the write error, if any. A closed pipe doesn't count as an error. */
  async flush(): Promise<NodeJS.ErrnoException | undefined> {
    const stream = this.#stream
    if (stream !== undefined) await new Promise<void>((resolve) => stream.write('', () => resolve()))
    return this.isClosed ? undefined : this.#error
  }

  #getStream(): Writable {
    if (this.#stream === undefined) {
      this.#stream = this.#open()
      // Without a listener, a write error would crash the process.
      this.#stream.on('error', (error) => {
        this.#error ??= error
      })
    }
    return this.#stream
  }
}
