import { toBuffer } from './buffer.ts'
import { AsyncQueue, EventEmitter } from './events.ts'

/** Standard input. What comes waits until somebody reads. */
export class StdinShim extends EventEmitter {
  readonly fd = 0
  readonly isTTY = false
  /** Does something as soon as the code that runs now is done. */
  readonly defer: (task: () => void) => void
  #text = ''
  #encoding: string | undefined
  #flows = false
  /** Whether the program has closed it. */
  isClosed = false

  constructor(soon: (task: () => void) => void) {
    super()
    this.defer = soon
  }

  /** Whether anybody reads. */
  get hasReader(): boolean {
    return this.#flows || this.listenerCount('readable') > 0
  }

  push(text: string): void {
    this.#text += text
    this.#flow()
  }

  setEncoding(encoding = 'utf8'): this {
    this.#encoding = encoding
    return this
  }

  resume(): this {
    this.#flows = true
    // As in Node.js, nothing comes before the code that asks for it is done.
    this.defer(() => this.#flow())
    return this
  }

  pause(): this {
    this.#flows = false
    return this
  }

  isPaused(): boolean {
    return !this.#flows
  }

  destroy(): this {
    this.isClosed = true
    return this
  }

  read(): unknown {
    if (this.#text === '') return null
    const text = this.#text
    this.#text = ''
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
    if (this.#text === '') return
    if (this.listenerCount('readable') > 0) this.emit('readable')
    else if (this.#flows) this.emit('data', this.read())
  }
}

/** Standard output, standard error, or a file that nobody will read. */
export class WritableShim extends EventEmitter {
  readonly isTTY = false
  readonly writable = true
  readonly fd: number
  readonly #take: (line: string) => void
  #line = ''

  /** `take` gets each line when it is whole. */
  constructor(fd: number, take: (line: string) => void) {
    super()
    this.fd = fd
    this.#take = take
  }

  /** What has been written since the last line ended. */
  get partialLine(): string {
    return this.#line
  }

  write(chunk: unknown, ...given: unknown[]): boolean {
    const lines = `${this.#line}${chunk}`.split('\n')
    this.#line = lines.pop() ?? ''
    for (const line of lines) this.#take(line)
    const done = given.at(-1)
    if (typeof done === 'function') queueMicrotask(() => done())
    return true
  }

  end(chunk: unknown = ''): this {
    this.write(chunk)
    return this
  }

  cork(): void {}

  uncork(): void {}
}
