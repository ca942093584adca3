import { AsyncQueue, EventEmitter } from './events.ts'
import type { StdinShim } from './streams.ts'

/** Lines of standard input, for whoever listens, iterates or asks. They wait until somebody does. */
class Interface extends EventEmitter {
  readonly #input: StdinShim
  #rest = ''
  #lines: string[] = []
  #queue: AsyncQueue<string> | undefined

  constructor(input: StdinShim) {
    super()
    // Text is what is wanted, and bytes take long.
    this.#input = input.setEncoding()
    input.on('data', (chunk) => {
      const lines = `${this.#rest}${chunk}`.split(/\r?\n/)
      this.#rest = lines.pop() ?? ''
      this.#lines.push(...lines)
      this.#tell()
    })
  }

  question(_prompt: string, ...given: unknown[]): Promise<unknown> {
    const done = given.at(-1)
    return new Promise((resolve) => {
      this.once('line', (line) => {
        resolve(line)
        if (typeof done === 'function') done(line)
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
    if (name === 'line') this.#input.defer(() => this.#tell())
  }

  #tell(): void {
    while (this.#lines.length > 0 && this.listenerCount('line') > 0) this.emit('line', this.#lines.shift())
  }
}

/** Takes the stream, or options that name it. */
export function createInterface(given: StdinShim | { input: StdinShim }): Interface {
  return new Interface('input' in given ? given.input : given)
}

export { Interface }
