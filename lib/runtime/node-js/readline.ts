import type { Readable } from 'node:stream'
import { createChunkDecoder } from './buffer.ts'
import { EventEmitter, on } from './events.ts'
import { host, packageProcess } from './host.ts'
import type { StdinShim } from './streams.ts'

/** A subset of `readline.Interface`. Buffers lines until there is a listener. Node's own would leak the host. */
class Interface extends EventEmitter {
  readonly #input: Readable
  readonly #isStdin: boolean
  #partialLine = ''
  #lines: string[] = []

  constructor(input: Readable, stdin: StdinShim) {
    super()
    this.#input = input
    this.#isStdin = input === stdin.stream
    const decode = createChunkDecoder()
    const read = (chunk: string | Uint8Array) => {
      const lines = `${this.#partialLine}${decode(chunk)}`.split(/\r?\n/)
      this.#partialLine = lines.pop() ?? ''
      this.#lines.push(...lines)
      this.#emitLines()
    }
    this.on('newListener', (name) => name === 'line' && packageProcess.nextTick(() => this.#emitLines()))
    if (this.#isStdin) stdin.addReader(read)
    else
      input.on('data', read).on('end', () => {
        if (this.#partialLine !== '') read('\n')
        this.close()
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
    if (this.#isStdin) this.#input.destroy()
    else this.#input.pause()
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

  write(): never {
    return host.rejectFeature("readline's Interface.write")
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    for await (const [line] of on(this, 'line', { close: ['close'] })) yield line
  }

  #emitLines(): void {
    while (this.#lines.length > 0 && this.listenerCount('line') > 0) this.emit('line', this.#lines.shift())
  }
}

export function createReadlineModule(stdin: StdinShim): object {
  const createInterface = (source: Readable | { input: Readable }) =>
    new Interface(source !== stdin.stream && 'input' in source ? source.input : (source as Readable), stdin)
  return { createInterface, Interface, promises: { createInterface, Interface } }
}
