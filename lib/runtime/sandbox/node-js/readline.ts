import { AsyncQueue, EventEmitter } from './events.ts'
import type { StdinShim } from './streams.ts'

/** A subset of `readline.Interface`. Buffers lines until there is a listener. */
export class Interface extends EventEmitter {
  readonly #input: StdinShim
  #partialLine = ''
  #lines: string[] = []
  #queue: AsyncQueue<string> | undefined

  constructor(input: StdinShim) {
    super()
    // Strings avoid a slow round trip through Buffer.
    this.#input = input.setEncoding()
    input.on('data', (chunk) => {
      const lines = `${this.#partialLine}${chunk}`.split(/\r?\n/)
      this.#partialLine = lines.pop() ?? ''
      this.#lines.push(...lines)
      this.#emitLines()
    })
  }

  question(_prompt: string, ...args: unknown[]): Promise<unknown> {
    const callback = args.at(-1)
    return new Promise((resolve) => {
      this.once('line', (line) => {
        resolve(line)
        if (typeof callback === 'function') callback(line)
      })
    })
  }

  close(): void {
    this.#input.destroy()
    this.#queue?.end()
    this.emit('close')
  }

  pause(): this {
    this.#input.pause()
    return this
  }

  resume(): this {
    this.#input.resume()
    return this
  }

  setPrompt(): void {}

  prompt(): void {}

  [Symbol.asyncIterator](): AsyncQueue<string> {
    this.#queue ??= new AsyncQueue()
    const { push } = this.#queue
    this.on('line', (line) => push.call(this.#queue, line as string))
    return this.#queue
  }

  protected override onListenerAdded(name: string | symbol): void {
    if (name === 'line') this.#input.defer(() => this.#emitLines())
  }

  #emitLines(): void {
    while (this.#lines.length > 0 && this.listenerCount('line') > 0) this.emit('line', this.#lines.shift())
  }
}

export function createInterface(source: StdinShim | { input: StdinShim }): Interface {
  return new Interface('input' in source ? source.input : source)
}
