import type { Readable, Writable } from 'node:stream'
import { createChunkDecoder, toBuffer, viewBytes } from './buffer.ts'
import { host, packageProcess } from './host.ts'

type Chunk = string | Uint8Array

/** A file that never gets a newline mustn't fill the memory. */
const maxPartialFileLineLength = 10_000

/**
 * An object with `fields` that becomes a readable-stream instance when a program uses any other property. Most nodes
 * only pass stdin to readline and call `write`, and loading the package for each of them would slow down grading.
 */
function createLazyStream<Stream extends Readable | Writable>(
  className: 'Readable' | 'Writable',
  fields: object,
  options: object,
  onUpgrade = () => {},
): Stream {
  const upgrade = () => {
    const Class = Reflect.get(host.loadModule('stream'), className)
    Class.call(Object.setPrototypeOf(stream, Class.prototype), options)
    onUpgrade()
    return stream
  }
  const stream: Stream = Object.setPrototypeOf(
    { isTTY: undefined, ...fields },
    new Proxy(
      {},
      {
        get: (_, key) => Reflect.get(upgrade(), key),
        set: (_, key, value) => Reflect.set(upgrade(), key, value),
        has: (_, key) => key in upgrade(),
        getPrototypeOf: () => Object.getPrototypeOf(upgrade()),
      },
    ),
  )
  return stream
}

/** Buffers input until the program reads it. */
export class StdinShim {
  readonly stream: Readable
  readonly #readers: ((chunk: Chunk) => void)[] = []
  #buffered = ''
  #isUpgraded = false
  #hasLostReader = false

  constructor() {
    const fields = { fd: 0, ref: () => this.stream, unref: () => this.stream }
    this.stream = createLazyStream('Readable', fields, { read() {} }, () => {
      this.#isUpgraded = true
      for (const reader of this.#readers) this.stream.on('data', reader)
      this.push('')
    })
  }

  get hasReader(): boolean {
    if (!this.#isUpgraded) return this.#readers.length > 0
    return this.stream.readableFlowing === true || this.stream.listenerCount('readable') > 0
  }

  get isClosed(): boolean {
    return (this.#isUpgraded && this.stream.destroyed) || (this.#hasLostReader && !this.hasReader)
  }

  /** Like `stream.on('data', reader)`, but doesn't load the package. Returns a function that removes the reader. */
  addReader(reader: (chunk: Chunk) => void): () => void {
    this.#hasLostReader = false
    if (this.#isUpgraded) this.stream.on('data', reader).resume()
    else this.#readers.push(reader)
    if (this.#buffered !== '') packageProcess.nextTick(() => this.push(''))
    return () => {
      this.stream.off('data', reader)
      this.#hasLostReader = true
    }
  }

  push(text: string): void {
    const chunk = this.#buffered + text
    this.#buffered = this.#isUpgraded || this.hasReader ? '' : chunk
    if (chunk === '') return
    if (this.#isUpgraded) this.stream.push(chunk)
    else for (const reader of this.#readers) reader(chunk)
  }
}

/** Splits the output to stdout, stderr or a file into lines. */
export class WritableShim {
  readonly stream: Writable
  readonly fd: number
  readonly #onLine: (line: string) => void
  readonly #decode = createChunkDecoder()
  #line = ''

  constructor(fd: number, onLine: (line: string) => void) {
    this.fd = fd
    this.#onLine = onLine
    // Synchronous, like a pipe on Linux.
    const write = (chunk: Chunk, ...args: unknown[]) => {
      const encoding = args[0]
      const callback = args.at(-1)
      if (typeof chunk !== 'string') this.write(viewBytes(chunk, 'chunk'))
      else this.write(typeof encoding === 'string' ? toBuffer(chunk, encoding as BufferEncoding) : chunk)
      if (typeof callback === 'function') packageProcess.nextTick(() => callback())
      return true
    }
    const final = (callback: () => void) => {
      if (this.#isFile) this.flush()
      callback()
    }
    const setDefaultEncoding = (encoding: string) =>
      /^utf-?8$/i.test(encoding)
        ? this.stream
        : host.rejectFeature(`the default encoding "${encoding}" in an output stream`)
    this.stream = createLazyStream('Writable', { fd, write, setDefaultEncoding }, { write, final })
  }

  get #isFile(): boolean {
    return this.fd > 2
  }

  get partialLine(): string {
    return this.#line
  }

  write(chunk: Chunk): void {
    const lines = `${this.#line}${this.#decode(chunk)}`.split('\n')
    this.#line = lines.pop() ?? ''
    for (const line of lines) this.#onLine(line)
    if (this.#isFile && this.#line.length > maxPartialFileLineLength) this.flush()
  }

  /** Ends a last line that has no newline. */
  flush(): void {
    if (this.#line !== '') this.write('\n')
  }
}
