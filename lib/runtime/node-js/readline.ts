import type { Readable, Writable } from 'node:stream'
import { type AbortOptions, checkNotAborted, rejectOnAbort } from './abort.ts'
import { createChunkDecoder } from './buffer.ts'
import { EventEmitter, on } from './events.ts'
import { host, packageProcess } from './host.ts'
import type { StdinShim } from './streams.ts'

/** The other options of Node's `createInterface` apply only to a terminal. */
type Options = AbortOptions & {
  input: Readable
  output?: Writable | undefined
  terminal?: boolean | undefined
  prompt?: string
  crlfDelay?: number
}
type Arguments =
  [options: Options] | [input: Readable, output?: Writable, completer?: unknown, terminal?: boolean]
type OnAnswer = (line: string) => void

const lineEnding = /\r\n|[\n\r\u2028\u2029]/
const minCrlfDelayMs = 100

/** `readline.Interface` without a terminal. Buffers lines until there is a listener. Node's own would leak the host. */
class LineReader extends EventEmitter {
  readonly input: Readable
  readonly output: Writable | undefined
  readonly terminal = false
  readonly line = ''
  closed: true | undefined
  readonly #stopReading: () => void
  readonly #lines: string[] = []
  #partialLine = ''
  #prompt: string
  #isPaused = false
  #onAnswer: OnAnswer | undefined

  constructor(stdin: StdinShim, [first, output, , terminal]: Arguments) {
    super()
    const hasOptions = first !== stdin.stream && 'input' in first
    const options = (hasOptions ? first : { input: first, output, terminal }) as Options
    if (options.terminal) host.rejectFeature("readline's `terminal` option")
    this.input = options.input
    this.output = options.output
    this.#prompt = options.prompt ?? '> '
    const read = this.#createReader(Math.max(minCrlfDelayMs, options.crlfDelay ?? 0))
    this.on('newListener', (name) => name === 'line' && packageProcess.nextTick(() => this.#emitLines()))
    this.#stopReading = this.input === stdin.stream ? stdin.addReader(read) : this.#readStream(read)
    rejectOnAbort(options, () => packageProcess.nextTick(() => this.close()))
  }

  /** Passes the next line to `onAnswer`, instead of the listeners. */
  ask(query: string, options: AbortOptions, onAnswer: OnAnswer, onAbort: (error: Error) => void): void {
    this.#checkOpen()
    if (this.#onAnswer === undefined) {
      const ignoreAbort = rejectOnAbort(options, (error) => {
        this.#onAnswer = undefined
        this.output?.write('\n')
        onAbort(error)
      })
      this.#onAnswer = (line) => {
        ignoreAbort()
        this.#onAnswer = undefined
        onAnswer(line)
      }
    }
    this.resume().output?.write(query)
    packageProcess.nextTick(() => this.#emitLines())
  }

  close(): void {
    if (this.closed) return
    this.pause()
    this.#stopReading()
    this.closed = true
    this.emit('close')
  }

  pause(): this {
    this.#checkOpen()
    if (this.#isPaused) return this
    this.#isPaused = true
    this.input.pause()
    this.emit('pause')
    return this
  }

  resume(): this {
    this.#checkOpen()
    if (!this.#isPaused) return this
    this.#isPaused = false
    this.input.resume()
    this.emit('resume')
    return this
  }

  getPrompt(): string {
    return this.#prompt
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt
  }

  prompt(): void {
    this.resume().output?.write(this.#prompt)
  }

  write(): never {
    return host.rejectFeature("readline's Interface.write")
  }

  getCursorPos(): never {
    return host.rejectFeature("readline's Interface.getCursorPos")
  }

  [Symbol.dispose](): void {
    this.close()
  }

  [Symbol.asyncIterator](): AsyncGenerator<unknown> {
    const events = on(this, 'line', { close: ['close'] })
    return (async function* () {
      for await (const [line] of events) yield line
    })()
  }

  #checkOpen(): void {
    if (this.closed) throw Object.assign(new Error('readline was closed'), { code: 'ERR_USE_AFTER_CLOSE' })
  }

  /** A "\r\n" that is split between two chunks is one line ending, unless they're more than `crlfDelayMs` apart. */
  #createReader(crlfDelayMs: number): (chunk: string | Uint8Array) => void {
    const decode = createChunkDecoder()
    let returnAt: number | undefined
    return (chunk) => {
      const text = decode(chunk)
      const continuesEnding = returnAt !== undefined && performance.now() - returnAt <= crlfDelayMs
      returnAt = text.endsWith('\r') ? performance.now() : undefined
      const lines = `${this.#partialLine}${continuesEnding ? text.replace(/^\n/, '') : text}`.split(
        lineEnding,
      )
      this.#partialLine = lines.pop() ?? ''
      this.#lines.push(...lines)
      this.#emitLines()
    }
  }

  /** Returns a function that stops reading. */
  #readStream(read: (chunk: string | Uint8Array) => void): () => void {
    const onError = (error: Error) => this.emit('error', error)
    const onEnd = () => {
      if (this.#partialLine !== '') this.emit('line', this.#partialLine)
      this.close()
    }
    this.input.on('data', read).on('end', onEnd).on('error', onError).resume()
    return () => this.input.off('data', read).off('end', onEnd).off('error', onError)
  }

  #emitLines(): void {
    while (this.#lines.length > 0 && (this.#onAnswer !== undefined || this.listenerCount('line') > 0)) {
      const line = this.#lines.shift() as string
      if (this.#onAnswer === undefined) this.emit('line', line)
      else this.#onAnswer(line)
    }
  }
}

export function createReadlineModule(stdin: StdinShim): object {
  class Interface extends LineReader {
    constructor(...args: Arguments) {
      super(stdin, args)
    }

    question(query: string, ...args: [OnAnswer] | [AbortOptions, OnAnswer]): void {
      const [options, onAnswer] = args.length === 2 ? args : [{}, ...args]
      if (typeof onAnswer === 'function' && !options?.signal?.aborted)
        this.ask(query, options ?? {}, onAnswer, () => {})
    }
  }
  // `util.promisify(rl.question)` would otherwise take the answer for an error.
  Reflect.set(Interface.prototype.question, Symbol.for('nodejs.util.promisify.custom'), askForPromise)
  return { Interface, createInterface: (...args: Arguments) => new Interface(...args) }
}

export function createReadlinePromisesModule(stdin: StdinShim): object {
  class Interface extends LineReader {
    constructor(...args: Arguments) {
      super(stdin, args)
    }
  }
  Reflect.set(Interface.prototype, 'question', askForPromise)
  return { Interface, createInterface: (...args: Arguments) => new Interface(...args) }
}

function askForPromise(this: LineReader, query: string, options: AbortOptions = {}): Promise<string> {
  return new Promise((resolve, reject) => {
    checkNotAborted(options)
    this.ask(query, options, resolve, reject)
  })
}
