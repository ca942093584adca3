import { toBuffer } from './buffer.ts'
import { AsyncQueue, EventEmitter } from './events.ts'

/** Buffers input until the program reads it. */
export class StdinShim extends EventEmitter {
  readonly fd = 0
  readonly isTTY = false
  /** Runs `task` as a microtask. */
  readonly defer: (task: () => void) => void
  #buffered = ''
  #encoding: string | undefined
  #isFlowing = false
  isClosed = false

  constructor(defer: (task: () => void) => void) {
    super()
    this.defer = defer
  }

  get hasReader(): boolean {
    return this.#isFlowing || this.listenerCount('readable') > 0
  }

  push(text: string): void {
    this.#buffered += text
    this.#flow()
  }

  setEncoding(encoding = 'utf8'): this {
    this.#encoding = encoding
    return this
  }

  resume(): this {
    this.#isFlowing = true
    // As in Node.js, data is never emitted synchronously from this call.
    this.defer(() => this.#flow())
    return this
  }

  pause(): this {
    this.#isFlowing = false
    return this
  }

  isPaused(): boolean {
    return !this.#isFlowing
  }

  destroy(): this {
    this.isClosed = true
    return this
  }

  read(): unknown {
    if (this.#buffered === '') return null
    const text = this.#buffered
    this.#buffered = ''
    return this.#encoding === undefined ? toBuffer(text) : text
  }

  pipe<Destination extends { write(chunk: unknown): unknown }>(destination: Destination): Destination {
    this.on('data', (chunk) => destination.write(chunk))
    return destination
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }

  [Symbol.asyncIterator](): AsyncQueue<unknown> {
    const queue = new AsyncQueue<unknown>()
    this.on('data', (chunk) => queue.push(chunk))
    return queue
  }

  protected override onListenerAdded(name: string | symbol): void {
    if (name === 'data') this.resume()
    else if (name === 'readable') this.defer(() => this.#flow())
  }

  #flow(): void {
    if (this.#buffered === '') return
    if (this.listenerCount('readable') > 0) this.emit('readable')
    else if (this.#isFlowing) this.emit('data', this.read())
  }
}

/** A line-buffered stream for stdout, stderr or a discarded file. */
export class WritableShim extends EventEmitter {
  readonly isTTY = false
  readonly writable = true
  readonly fd: number
  readonly #onLine: (line: string) => void
  #line = ''

  constructor(fd: number, onLine: (line: string) => void) {
    super()
    this.fd = fd
    this.#onLine = onLine
  }

  get partialLine(): string {
    return this.#line
  }

  write(chunk: unknown, ...args: unknown[]): boolean {
    const lines = `${this.#line}${chunk}`.split('\n')
    this.#line = lines.pop() ?? ''
    for (const line of lines) this.#onLine(line)
    const callback = args.at(-1)
    if (typeof callback === 'function') queueMicrotask(() => callback())
    return true
  }

  end(chunk: unknown = ''): this {
    this.write(chunk)
    return this
  }

  cork(): void {}

  uncork(): void {}
}
