import type { Environment } from './bridge.ts'

/** wasm_exec.js has 8 KB for the arguments and the environment. */
const maxBytes = 8000
/** A pointer, a terminator and alignment. */
const overheadBytes = 17

/** These tune the Go runtime for the real machine. GOMAXPROCS above 1 would even crash it. */
const runtimeSetting = /^GO(MAXPROCS|GC|MEMLIMIT|DEBUG|TRACEBACK)$/

/** Without HOME, `os.UserHomeDir` fails, and programs call it to find a folder for their logs. */
const placeholders = { HOME: '/' }

/**
 * Selects the variables that a Go program gets, dropping the longest if they don't all fit. The runtime copies them to
 * its heap, which shifts garbage collections and thus the order of goroutines. So that a seed gives the same run in
 * every shell, a program that links no function to read them gets none.
 */
export function selectGoEnvironment(wasm: Buffer, env: Environment): Environment {
  if (!wasm.includes('syscall.Getenv') && !wasm.includes('syscall.Environ')) return {}
  const measure = ([name, value]: [string, unknown]) => Buffer.byteLength(`${name}=${value}`) + overheadBytes
  let bytes = 0
  return Object.fromEntries(
    Object.entries({ ...placeholders, ...env })
      .filter(([name]) => !runtimeSetting.test(name))
      .sort((a, b) => measure(a) - measure(b))
      .filter((variable) => {
        bytes += measure(variable)
        return bytes <= maxBytes
      }),
  )
}
