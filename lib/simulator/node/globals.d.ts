/** The globals available in addition to JavaScript's built-ins. Each node has its own clock, RNG and log. */
export {}

/** As in Node.js, this is an object that converts to a number. The type lets you store it as either one. */
type TimeoutHandle = number & {
  /** Restarts the delay, even if the timer has already fired. */
  refresh(): TimeoutHandle
  /** The timer still fires, because a simulated node never exits for lack of work. */
  unref(): TimeoutHandle
  ref(): TimeoutHandle
  hasRef(): boolean
  close(): TimeoutHandle
  [Symbol.dispose](): void
}

declare global {
  /** Calls `task` once after `ms` simulated milliseconds (minimum 1). Returns a handle for `clearTimeout`. */
  function setTimeout<Args extends unknown[]>(
    task: (...args: Args) => unknown,
    ms?: number,
    ...args: Args
  ): TimeoutHandle
  /** Calls `task` once after `ms` simulated milliseconds. Accepts a promise's `resolve` function. */
  function setTimeout(task: (value: undefined) => unknown, ms?: number): TimeoutHandle
  function clearTimeout(timer: number | undefined): void

  /** Calls `task` every `ms` simulated milliseconds (minimum 1). Returns a handle for `clearInterval`. */
  function setInterval<Args extends unknown[]>(
    task: (...args: Args) => unknown,
    ms?: number,
    ...args: Args
  ): TimeoutHandle
  function clearInterval(timer: number | undefined): void

  /** Calls `task` after the current code finishes, before this node handles another message or timer. */
  function queueMicrotask(task: () => void): void

  /** Returns a deep copy of `value`. */
  function structuredClone<T>(value: T): T

  /** Works as in Node.js, and writes to this node's log. See it with `--logs` or in the Logs tab. */
  var console: {
    log(...parts: unknown[]): void
    info(...parts: unknown[]): void
    debug(...parts: unknown[]): void
    warn(...parts: unknown[]): void
    error(...parts: unknown[]): void
    trace(...parts: unknown[]): void
    dir(value: unknown, options?: { depth?: number | null; [option: string]: unknown }): void
    table(data: unknown, columns?: readonly string[]): void
    assert(condition?: unknown, ...parts: unknown[]): void
    group(...parts: unknown[]): void
    groupCollapsed(...parts: unknown[]): void
    groupEnd(): void
    count(label?: string): void
    countReset(label?: string): void
    /** Starts a timer that measures simulated time. */
    time(label?: string): void
    timeLog(label?: string, ...parts: unknown[]): void
    timeEnd(label?: string): void
  }

  var performance: {
    /** Returns the simulated milliseconds since this node started. Unlike `Date.now`, it never goes backward. */
    now(): number
  }

  var crypto: {
    /** Returns a version 4 UUID from this node's seeded random number generator. */
    randomUUID(): `${string}-${string}-${string}-${string}-${string}`
    /** Fills `array` from this node's seeded random number generator. */
    getRandomValues<View extends ArrayBufferView>(array: View): View
  }

  /** Encodes a string of bytes (character codes up to 255) as base64. */
  function btoa(bytes: string): string
  function atob(base64: string): string

  class AbortController {
    readonly signal: AbortSignal
    abort(reason?: unknown): void
  }

  class AbortSignal {
    /** Returns a signal that aborts after `ms` simulated milliseconds. */
    static timeout(ms: number): AbortSignal
    static any(signals: AbortSignal[]): AbortSignal
    readonly aborted: boolean
    readonly reason: unknown
    throwIfAborted(): void
    addEventListener(type: 'abort', listener: () => void, options?: { once?: boolean }): void
    removeEventListener(type: 'abort', listener: () => void): void
  }

  /** Encodes strings as UTF-8. */
  class TextEncoder {
    readonly encoding: 'utf-8'
    encode(text?: string): Uint8Array
    encodeInto(text: string, destination: Uint8Array): { read: number; written: number }
  }

  /** Decodes UTF-8 into strings. */
  class TextDecoder {
    readonly encoding: 'utf-8'
    decode(bytes?: Uint8Array): string
  }
}
