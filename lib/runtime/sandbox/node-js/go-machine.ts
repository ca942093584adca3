import type { ProgramFactory, WasmContext } from '../realm/bridge.ts'
import { Utf8Decoder, Utf8Encoder } from '../realm/text-encoding.ts'

/** What the toolchain's own wasm_exec.js makes, as far as it is needed here. */
type Go = {
  importObject: object
  exit: (code: number) => void
  exited?: boolean
  _pendingEvent: object | null
  _scheduledTimeouts: Map<number, unknown>
  run(instance: object): Promise<void>
  _resume(): void
}
type Instance = { exports: { mem: { buffer: ArrayBuffer } } }
type Done = (error: object | null, result?: unknown) => void

/** Whom a machine works for: one life of a node. */
export type GoHost = {
  /** Takes what the program writes to standard output (1) and standard error (2). */
  onWrite(file: number, bytes: Uint8Array): void
  setTimer(ms: number, task: () => void): number
  onExit(code: number): void
  onError(error: unknown): void
}

/**
 * A program of Go's that was compiled to WebAssembly, and all that it calls. Go for js/wasm is driven by events: it runs until all
 * goroutines wait, and goes on when something that it asked for has come: input, or a time. To make a machine takes longer than
 * many a node lives, so it serves one after the other, its memory as it was.
 */
export class GoMachine {
  readonly #instance: Instance
  readonly #go: Go
  /** What memory holds before a program runs; all behind it is 0. */
  readonly #memory: Uint8Array
  #employer: GoHost | undefined
  #unread: Uint8Array = new Uint8Array()
  /** Wakes the program, while it waits for input. */
  #reading: (() => void) | undefined
  #inputCame = false
  /** Undefined while they're asked for. */
  #stacks: string | undefined = ''

  constructor(program: ProgramFactory, { WebAssembly, module }: WasmContext) {
    const surroundings = this.#surroundings(WebAssembly)
    this.#go = new (program({ ...surroundings, ...clock, globalThis: surroundings }) as new () => Go)()
    this.#go.exit = (code) => this.#employer?.onExit(code)
    const imports = { ...this.#go.importObject, workbench: this.#inputImports() }
    this.#instance = new WebAssembly.Instance(module, imports) as Instance
    const bytes = new Uint8Array(this.#instance.exports.mem.buffer)
    const words = new Int32Array(bytes.buffer)
    let used = words.length
    while (used > 0 && words[used - 1] === 0) used--
    this.#memory = bytes.slice(0, 4 * used)
  }

  /** Whether it waits for input. */
  get isAwaitingInput(): boolean {
    return this.#reading !== undefined
  }

  start(employer: GoHost): void {
    const bytes = new Uint8Array(this.#instance.exports.mem.buffer)
    if (this.#employer !== undefined) bytes.fill(0, this.#memory.length).set(this.#memory)
    this.#unread = new Uint8Array()
    this.#reading = undefined
    this.#go._pendingEvent = null
    this.#go._scheduledTimeouts.clear()
    this.#employer = employer
    this.#step(() => {
      this.#go.run(this.#instance).catch((error) => employer.onError(error))
    })
  }

  writeStdin(text: string): void {
    const bytes = encoder.encode(text)
    this.#unread = this.#unread.length === 0 ? bytes : joined(this.#unread, bytes)
    this.#step(() => this.#read())
  }

  /** The stacks of all goroutines; empty unless one of them waits for input in the quick way. */
  dumpStacks(): string {
    if (this.#reading !== this.#wake) return ''
    this.#stacks = undefined
    this.#step(this.#wake)
    this.#stacks ??= ''
    return this.#stacks
  }

  readonly #wake = () => {
    if (this.#go.exited) return
    this.#inputCame = true
    this.#go._resume()
  }

  #read(): void {
    if (this.#reading === undefined || this.#unread.length === 0) return
    const wake = this.#reading
    this.#reading = undefined
    wake()
  }

  /** For the quick way to read that go/library-changes.ts puts in. Without it Go calls `fs.read`. */
  #inputImports(): object {
    const bytesAt = (at: number, length: number) =>
      new Uint8Array(this.#instance.exports.mem.buffer, at >>> 0, length)
    return {
      showStacks: (at: number, length: number) => {
        this.#stacks = new Utf8Decoder().decode(bytesAt(at, length))
      },
      takeInput: (at: number, length: number) => {
        if (this.#stacks === undefined) return -1
        if (this.#unread.length > 0) return this.#take(bytesAt(at, length))
        this.#reading = this.#wake
        return 0
      },
      inputCame: () => {
        const came = this.#inputCame
        this.#inputCame = false
        return came ? 1 : 0
      },
    }
  }

  #take(buffer: Uint8Array): number {
    const part = this.#unread.subarray(0, buffer.length)
    this.#unread = this.#unread.subarray(part.length)
    buffer.set(part)
    return part.length
  }

  /** Lets it go on. When all goroutines wait for one another nothing will ever wake it: then it is asked where they are. */
  #step(act: () => void): void {
    const go = this.#go
    try {
      act()
      if (go.exited || this.#reading !== undefined || go._scheduledTimeouts.size > 0) return
      go._pendingEvent = { id: 0 }
      go._resume()
    } catch (error) {
      this.#employer?.onError(error)
    }
  }

  #surroundings(WebAssembly: WasmContext['WebAssembly']): object {
    const writeSync = (file: number, bytes: Uint8Array) => {
      if (file === 1 || file === 2) this.#employer?.onWrite(file, bytes)
      return bytes.length
    }
    const fs = {
      ...files,
      writeSync,
      write(file: number, bytes: Uint8Array, from: number, length: number, _place: unknown, done: Done) {
        done(null, writeSync(file, bytes.subarray(from, from + length)))
      },
      read: (
        file: number,
        buffer: Uint8Array,
        _from: number,
        _length: number,
        _place: unknown,
        done: Done,
      ) => {
        if (file !== 0) done(null, 0)
        else {
          this.#reading = () => done(null, this.#take(buffer))
          // Not at once: it is in the middle of asking.
          if (this.#unread.length > 0) queueMicrotask(() => this.#step(() => this.#read()))
        }
      },
    }
    return {
      ...{ WebAssembly, TextEncoder: Utf8Encoder, TextDecoder: Utf8Decoder, clearTimeout, performance },
      ...{ Object, Array, Uint8Array, Date, Error, Map, Promise, Reflect, Math, JSON },
      fs: new Proxy(fs, { get: (known, name) => known[name as keyof typeof known] ?? refuse }),
      process: {
        ...{ pid: 1, ppid: 0, cwd: () => '/', umask: () => 0, getgroups: () => [] },
        ...{ getuid: () => 0, getgid: () => 0, geteuid: () => 0, getegid: () => 0 },
      },
      path: { resolve: (...parts: string[]) => parts.join('/') },
      crypto: {
        getRandomValues(bytes: Uint8Array) {
          for (let index = 0; index < bytes.length; index++) bytes[index] = Math.floor(Math.random() * 256)
        },
      },
      console: { warn() {}, log() {} },
      setTimeout: (task: () => void, ms: number) => this.#employer?.setTimer(ms, () => this.#step(task)),
    }
  }
}

const encoder = new Utf8Encoder()

/**
 * Go adds the two to know how many nanoseconds have passed since 1970, and a number does not hold that exactly: timers would
 * come a little too early, and wait again. So it counts from the beginning of the node's life, and a second.
 */
const clock = {
  performance: { now: () => performance.now() },
  Date: class {
    static now(): number {
      return 1000 + performance.now()
    }

    getTime(): number {
      return Date.now()
    }
  },
}

const constants = {
  ...{ O_WRONLY: 1, O_RDWR: 2, O_CREAT: 64, O_EXCL: 128, O_TRUNC: 512, O_APPEND: 1024 },
  O_DIRECTORY: 65_536,
}
const anyFile = 3
const emptyFile = {
  ...{ dev: 0, ino: 0, mode: 0o100644, nlink: 1, uid: 0, gid: 0, rdev: 0, size: 0, blksize: 4096, blocks: 0 },
  ...{ atimeMs: 0, mtimeMs: 0, ctimeMs: 0, isDirectory: () => false },
}
const noEntry = () => Object.assign(new Error('a simulated node has no files'), { code: 'ENOENT' })
const refuse = (...given: unknown[]) => (given.at(-1) as Done)(noEntry())

/** There are no files to read, and what is written to one is let go. */
const files = {
  constants,
  open: (_name: string, flags: number, _mode: number, done: Done) =>
    flags & (constants.O_WRONLY | constants.O_RDWR) ? done(null, anyFile) : done(noEntry()),
  fstat: (_file: number, done: Done) => done(null, emptyFile),
  mkdir: (_name: string, _mode: number, done: Done) => done(null),
  close: (_file: number, done: Done) => done(null),
  fsync: (_file: number, done: Done) => done(null),
}

function joined(first: Uint8Array, second: Uint8Array): Uint8Array {
  const both = new Uint8Array(first.length + second.length)
  both.set(first)
  both.set(second, first.length)
  return both
}
