/** The Node.js modules that any program can import. */
export const commonModuleNames = splitWords(`
  assert assert/strict buffer crypto events path perf_hooks stream stream/promises string_decoder timers
  timers/promises url util`)

/** The Node.js modules that a stdin/stdout program can import. */
export const builtInModuleNames = [
  ...commonModuleNames,
  ...splitWords('console fs fs/promises os process readline readline/promises tty'),
]

/** The Node.js globals that no program has. */
export const unsupportedGlobalNames = splitWords(`
  fetch navigator Atomics Blob BroadcastChannel CompressionStream DecompressionStream File FinalizationRegistry
  FormData Headers Intl MessageChannel MessageEvent MessagePort PerformanceObserver ReadableStream Request Response
  SharedArrayBuffer TextDecoderStream TextEncoderStream TransformStream WeakRef WebAssembly WebSocket WritableStream`)

/** The globals that the shim adds. Only bundler-generated code uses the last three. */
export const injectedGlobalNames = splitWords(`
  process console global __filename __dirname
  setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate
  __builtIn __meta __exported`)

/** The value of `__filename` in the sandbox. */
export const virtualEntryPath = '/node.js'

function splitWords(text: string): string[] {
  return text.trim().split(/\s+/)
}
