/** Modules of Node.js that a program finds here when it reads standard input. */
export const builtInModuleNames = words(`
  assert assert/strict buffer console crypto events fs fs/promises os path perf_hooks process readline
  readline/promises string_decoder timers timers/promises tty url util`)

/** What it finds around it by name, beside what every program does. The last three are for the bundler. */
export const injectedGlobalNames = words(`
  process Buffer console crypto global __filename __dirname
  setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate
  __builtIn __meta __exported`)

/** The program's own file, as it sees it. */
export const virtualEntryPath = '/node.js'

function words(text: string): string[] {
  return text.trim().split(/\s+/)
}
