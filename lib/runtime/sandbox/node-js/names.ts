/** The Node.js modules that the shim provides. */
export const builtInModuleNames = splitWords(`
  assert assert/strict buffer console crypto events fs fs/promises os path perf_hooks process readline
  readline/promises string_decoder timers timers/promises tty url util`)

/** The globals that the shim adds. Only bundler-generated code uses the last three. */
export const injectedGlobalNames = splitWords(`
  process Buffer console crypto global __filename __dirname
  setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate
  __builtIn __meta __exported`)

/** The value of `__filename` in the sandbox. */
export const virtualEntryPath = '/node.js'

function splitWords(text: string): string[] {
  return text.trim().split(/\s+/)
}
