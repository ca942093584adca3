import { otherRuntimes } from './other-runtimes.ts'

/** The Node.js modules that any program can import. */
export const commonModuleNames = splitWords(`
  assert assert/strict buffer crypto events path perf_hooks stream stream/promises string_decoder timers
  timers/promises url util`)

/** The Node.js modules that a stdin/stdout program can import. */
export const builtInModuleNames = [
  ...commonModuleNames,
  ...splitWords('console fs fs/promises os process readline readline/promises tty'),
]

/** The standard globals that a realm removes, because they expose real time, the locale, garbage collection or threads. */
export const hiddenStandardGlobalNames = splitWords(
  'Atomics FinalizationRegistry Intl SharedArrayBuffer Temporal WeakRef WebAssembly',
)

/** The globals of Node.js and other runtimes that no program has. */
export const unsupportedGlobalNames = [
  ...hiddenStandardGlobalNames,
  ...otherRuntimes,
  ...splitWords(`
    fetch localStorage navigator sessionStorage Blob BroadcastChannel ByteLengthQueuingStrategy CloseEvent
    CompressionStream CountQueuingStrategy Crypto CryptoKey DecompressionStream ErrorEvent File FormData Headers
    MessageChannel MessageEvent MessagePort Navigator Performance PerformanceEntry PerformanceMark PerformanceMeasure
    PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming QuotaExceededError
    ReadableByteStreamController ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest
    ReadableStreamDefaultController ReadableStreamDefaultReader Request Response Storage SubtleCrypto TextDecoderStream
    TextEncoderStream TransformStream TransformStreamDefaultController URLPattern WebSocket WritableStream
    WritableStreamDefaultController WritableStreamDefaultWriter`),
]

/**
 * The functions that TypeScript's ESNext library declares, but that Node.js 26 lacks. They have no stubs, because a
 * program may test for one and supply its own.
 */
export const futureFunctionNames = splitWords(
  'Iterator.zip Iterator.zipKeyed Math.sumPrecise Promise.allKeyed Promise.allSettledKeyed',
)

/** The globals that the shim adds. Only bundler-generated code uses the last three. */
export const injectedGlobalNames = splitWords(
  'process console global __filename __dirname __builtIn __meta __exported',
)

/** The value of `__filename` in the sandbox. */
export const virtualEntryPath = '/node.js'

function splitWords(text: string): string[] {
  return text.trim().split(/\s+/)
}
