import type { ProcessInfo, ProgramFactory, WasmContext } from '../realm/bridge.ts'
import type { PreciseTime } from '../realm/nanosecond-clock.ts'
import { type Callback, failWithEnoent, fsStubs, maxTransferBytes, TransferBuffers } from './files.ts'
import type { GoProbe } from './probe.ts'
import type { GoTimers } from './timers.ts'

/** The parts of wasm_exec.js's `Go` class that we use. */
type Go = {
  importObject: { gojs: object }
  env: ProcessInfo['env']
  exit: (code: number) => void
  exited?: boolean
  /** Replaced when the memory grows. */
  mem: DataView
  _exitPromise: Promise<void> | undefined
  _pendingEvent: object | null
  _scheduledTimeouts: Map<number, unknown>
  run(instance: object): Promise<void>
  _resume(): void
}
type Instance = { exports: { mem: { buffer: ArrayBuffer }; workbenchListGoroutines?(): void } }

/** The node incarnation that a machine is running. */
export type GoHost = ProcessInfo & {
  readClock(): PreciseTime
  decodeUtf8(bytes: Uint8Array): string
  /** Called for stdout (1), stderr (2) and files. */
  onWrite(fd: number, bytes: Uint8Array): void
  timers: Pick<GoTimers, 'nowMs' | 'set' | 'clear'>
  /** Set while the program's code is being recorded. */
  probe: GoProbe | undefined
  onExit(code: number): void
  onError(error: unknown): void
}

/**
 * A WebAssembly instance of a Go program. It runs until all goroutines block, and resumes on input or a timer.
 * Instantiation is slow, so `start` resets the memory and reuses the instance for another node.
 */
export class GoMachine {
  readonly #instance: Instance
  readonly #go: Go
  readonly #module: object
  readonly #instantiate: () => Instance
  #host: GoHost | undefined
  #unread: Uint8Array = new Uint8Array()
  /** Set while the program is blocked on stdin. Calling it resumes the program. */
  #pendingRead: (() => void) | undefined
  #isResumingReader = false
  /** Callbacks of finished writes. Calling one from inside `fs.write` would nest the Go scheduler. */
  #finishedWrites: (() => void)[] = []
  #buffers = new TransferBuffers()
  /** Go has copied from this array by the time that it starts another read. */
  #lastReadBuffer: Uint8Array | undefined
  #marks = { address: 0, words: 0 }
  #stacks = ''
  /** False while the program runs, and after an error has cut it short. */
  #isBlocked = false

  constructor(program: ProgramFactory, { WebAssembly, module }: WasmContext) {
    const globals = this.#createGlobals(WebAssembly)
    this.#go = new (program({ ...globals, globalThis: globals }) as new () => Go)()
    // `run` would wait for it, and keep each finished simulation in memory.
    this.#go._exitPromise = undefined
    this.#go.exit = (code) => this.#host?.onExit(code)
    const gojs = {
      ...this.#go.importObject.gojs,
      'runtime.walltime': this.#writeWallTime,
      'runtime.nanotime1': this.#writeMonotonicTime,
    }
    const imports = { gojs, workbench: { ...this.#createDirectIo(), ...this.#createRecordingImports() } }
    this.#module = module
    this.#instantiate = () => new WebAssembly.Instance(module, imports) as Instance
    this.#instance = this.#instantiate()
  }

  get isAwaitingInput(): boolean {
    return this.#pendingRead !== undefined
  }

  get marks(): Uint32Array {
    return new Uint32Array(this.#instance.exports.mem.buffer, this.#marks.address, this.#marks.words)
  }

  /** Returns every goroutine's stack, or '' if the program can't list them. Nothing that it does afterward counts. */
  listGoroutines(): string {
    if (!this.#isBlocked || this.#go.exited || this.#host === undefined) return ''
    const ignore = () => 0
    const timers = { nowMs: this.#host.timers.nowMs, set: ignore, clear: ignore }
    this.#host = { ...this.#host, timers, probe: undefined, onWrite: ignore, onExit: ignore }
    this.#stacks = ''
    this.#instance.exports.workbenchListGoroutines?.()
    return this.#stacks
  }

  start(host: GoHost): void {
    this.#marks = { address: 0, words: 0 }
    host.probe?.attach(this)
    if (this.#host !== undefined) this.#resetMemory()
    this.#unread = new Uint8Array()
    this.#pendingRead = undefined
    this.#isResumingReader = false
    this.#finishedWrites = []
    this.#buffers = new TransferBuffers()
    this.#lastReadBuffer = undefined
    this.#go._pendingEvent = null
    this.#go._scheduledTimeouts.clear()
    this.#go.env = host.env
    this.#host = host
    this.#runUntilBlocked(() => {
      this.#go.run(this.#instance).catch((error) => host.onError(error))
    })
  }

  writeStdin(text: string): void {
    this.#host?.probe?.beginInput(this.#unread.length === 0 ? text : undefined)
    this.#unread = concatBytes(this.#unread, encoder.encode(text))
    this.#runUntilBlocked()
  }

  #resetMemory(): void {
    const initial = initialMemories.get(this.#module) ?? copyUsedMemory(this.#instantiate())
    initialMemories.set(this.#module, initial)
    new Uint8Array(this.#instance.exports.mem.buffer).fill(0, initial.length).set(initial)
  }

  /** Replaces the import from wasm_exec.js, which has only millisecond resolution. */
  readonly #writeWallTime = (stackPointer: number) => {
    const { ms, nanos } = (this.#host as GoHost).readClock()
    const { mem } = this.#go
    const results = (stackPointer >>> 0) + 8
    mem.setBigInt64(results, BigInt(Math.floor(ms / 1000)), true)
    mem.setInt32(results + 8, (ms % 1000) * 1e6 + nanos, true)
  }

  /** Go treats 0 as no time, so the clock counts from one second before the node's `performance.timeOrigin`. */
  readonly #writeMonotonicTime = (stackPointer: number) => {
    const nanos = (1000 + (this.#host as GoHost).timers.nowMs) * 1e6
    const { mem } = this.#go
    const result = (stackPointer >>> 0) + 8
    mem.setUint32(result, nanos, true)
    mem.setUint32(result + 4, nanos / 2 ** 32, true)
  }

  /** The imports that ../build/go-io-patches.ts declares. A program built without it uses `fs` instead. */
  #createDirectIo(): object {
    const resumeReader = () => {
      this.#isResumingReader = true
      this.#go._resume()
    }
    return {
      write: (fd: number, address: number, length: number) => {
        this.#write(fd, this.#view(address, length))
        this.#host?.probe?.endWrite()
      },
      awaitInput: () => {
        this.#pendingRead = resumeReader
      },
      isResumingReader: () => {
        const isResuming = this.#isResumingReader
        this.#isResumingReader = false
        return isResuming
      },
      hasCallback: () => this.#go._pendingEvent !== null,
      read: (address: number, length: number, nextGoroutine: number) => {
        this.#host?.probe?.readInput(nextGoroutine)
        return this.#consumeInput(this.#view(address, Math.min(length, maxTransferBytes)))
      },
    }
  }

  /** The first two come from the patches, and the others from ../build/go-markers.ts. */
  #createRecordingImports(): object {
    const decode = (address: number, length: number) =>
      (this.#host as GoHost).decodeUtf8(this.#view(address, length))
    return {
      isRecording: () => this.#host?.probe !== undefined,
      addCaller: (address: number, length: number, line: number) =>
        this.#host?.probe?.addCaller(decode(address, length), line),
      setMarks: (address: number, words: number) => {
        this.#marks = { address: address >>> 0, words }
      },
      setStacks: (address: number, length: number) => {
        this.#stacks = decode(address, length)
      },
    }
  }

  #view(address: number, length: number): Uint8Array {
    return new Uint8Array(this.#go.mem.buffer, address >>> 0, length)
  }

  #write(fd: number, bytes: Uint8Array): number {
    if (fd !== 0) this.#host?.onWrite(fd, bytes)
    return bytes.length
  }

  /** Returns the callback of a read or write that can complete now. */
  #takeCompletion(): (() => void) | undefined {
    if (this.#finishedWrites.length > 0) return this.#finishedWrites.shift()
    if (this.#unread.length === 0) return undefined
    const read = this.#pendingRead
    this.#pendingRead = undefined
    return read
  }

  #consumeInput(buffer: Uint8Array): number {
    const part = this.#unread.subarray(0, buffer.length)
    this.#unread = this.#unread.subarray(part.length)
    buffer.set(part)
    return part.length
  }

  /**
   * Runs `action`, then completes reads and writes until all goroutines block. If nothing can wake the program
   * afterward, event 0 makes Go report the deadlock.
   */
  #runUntilBlocked(action?: () => void): void {
    const go = this.#go
    this.#isBlocked = false
    try {
      action?.()
      while (!go.exited) {
        const complete = this.#takeCompletion()
        if (complete === undefined) break
        complete()
      }
      this.#isBlocked = true
      if (go.exited || this.#pendingRead !== undefined || go._scheduledTimeouts.size > 0) return
      go._pendingEvent = { id: 0 }
      go._resume()
    } catch (error) {
      this.#host?.onError(error)
    }
  }

  #createGlobals(WebAssembly: WasmContext['WebAssembly']): object {
    const fs = {
      ...fsStubs,
      writeSync: (fd: number, bytes: Uint8Array) => this.#write(fd, bytes),
      write: (
        fd: number,
        bytes: Uint8Array,
        _from: number,
        _length: number,
        _position: unknown,
        callback: Callback,
      ) => {
        const written = this.#write(fd, bytes)
        this.#buffers.release(bytes)
        this.#finishedWrites.push(() => callback(null, written))
      },
      read: (
        fd: number,
        buffer: Uint8Array,
        _from: number,
        _length: number,
        _position: unknown,
        callback: Callback,
      ) => {
        if (fd !== 0) return callback(null, 0)
        if (this.#lastReadBuffer) this.#buffers.release(this.#lastReadBuffer)
        this.#lastReadBuffer = buffer
        this.#pendingRead = () => callback(null, this.#consumeInput(buffer))
      },
    }
    const getPid = () => this.#host?.pid
    return {
      WebAssembly,
      TextEncoder,
      TextDecoder,
      clearTimeout: (timer: number) => this.#host?.timers.clear(timer),
      performance,
      Object,
      Array,
      Uint8Array: new Proxy(Uint8Array, { construct: (_, [length]) => this.#buffers.allocate(length) }),
      Date,
      Error,
      Map,
      Promise,
      Reflect,
      Math,
      JSON,
      fs: new Proxy(fs, { get: (target, name) => target[name as keyof typeof target] ?? failWithEnoent }),
      process: {
        get pid() {
          return getPid()
        },
        ppid: 1,
        cwd: () => '/',
        umask: () => 0,
        getgroups: () => [],
        getuid: () => 0,
        getgid: () => 0,
        geteuid: () => 0,
        getegid: () => 0,
      },
      path: { resolve: (...parts: string[]) => parts.join('/') },
      crypto: {
        getRandomValues(bytes: Uint8Array) {
          for (let index = 0; index < bytes.length; index++) bytes[index] = Math.floor(Math.random() * 256)
        },
      },
      console: { warn() {}, log() {} },
      setTimeout: (task: () => void, ms: number) =>
        this.#host?.timers.set(ms, () => this.#runUntilBlocked(task)),
    }
  }
}

const encoder = new TextEncoder()

/** By module. One is copied only when an instance is first reused, which never happens with isolated nodes. */
const initialMemories = new WeakMap<object, Uint8Array>()

/** Leaves out trailing zeros. */
function copyUsedMemory({ exports }: Instance): Uint8Array {
  const words = new Int32Array(exports.mem.buffer)
  let used = words.length
  while (used > 0 && words[used - 1] === 0) used--
  return new Uint8Array(words.buffer.slice(0, 4 * used))
}

export function concatBytes(first: Uint8Array, second: Uint8Array): Uint8Array {
  if (first.length === 0) return second
  const both = new Uint8Array(first.length + second.length)
  both.set(first)
  both.set(second, first.length)
  return both
}
