/** The Node.js modules that any program can import. */
export const commonModuleNames = splitWords(`
  assert assert/strict buffer crypto events path perf_hooks stream stream/promises string_decoder timers
  timers/promises url util`)

/** The Node.js modules that a stdin/stdout program can import. */
export const builtInModuleNames = [
  ...commonModuleNames,
  ...splitWords('console fs fs/promises os process readline readline/promises tty'),
]

/** Unsupported globals that end a stdin/stdout program's run when it calls them, even if it catches the error. */
export const stubbedGlobalNames = splitWords(`
  fetch Blob BroadcastChannel CompressionStream DecompressionStream File FormData Headers PerformanceObserver
  ReadableStream Request Response TextDecoderStream TextEncoderStream TransformStream WebSocket WritableStream`)

/** The rest stay undefined, because packages test for them and have fallbacks. */
export const unsupportedGlobalNames = [
  ...stubbedGlobalNames,
  ...splitWords(`
    process __dirname __filename navigator Atomics FinalizationRegistry Intl MessageChannel MessageEvent
    MessagePort SharedArrayBuffer WeakRef WebAssembly`),
]

/** The globals that the shim adds. Only bundler-generated code uses the last three. */
export const injectedGlobalNames = [
  ...stubbedGlobalNames,
  ...splitWords(`
    process console global __filename __dirname
    setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate
    __builtIn __meta __exported`),
]

/** The value of `__filename` in the sandbox. */
export const virtualEntryPath = '/node.js'

function splitWords(text: string): string[] {
  return text.trim().split(/\s+/)
}
