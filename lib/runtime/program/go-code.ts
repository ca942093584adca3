/** A Go bundle consists of this header, one line of base64 WebAssembly, and the toolchain's wasm_exec.js. */
const goHeader = '// Go\n'

export function encodeGoProgram(wasm: Uint8Array, script: string): string {
  return `${goHeader}${Buffer.from(wasm).toString('base64')}\n${script}`
}

export function isGoProgram(code: string): boolean {
  return code.startsWith(goHeader)
}

/** `script` is a function body that returns the `Go` class. */
export function decodeGoProgram(code: string): { wasm: Buffer; script: string } {
  const end = code.indexOf('\n', goHeader.length)
  return {
    wasm: Buffer.from(code.slice(goHeader.length, end), 'base64'),
    // The semicolon disables "use strict", which is illegal in a function with destructured parameters.
    script: `;${code.slice(end + 1)}\nreturn globalThis.Go`,
  }
}

/** The program's own functions in a stack trace from V8, innermost first. Go's linker writes punctuation as underscores. */
export function listGoFunctions(stack: string, code: string): string[] {
  const [, module = 'main'] = /\nmod\t(\S+)\t/.exec(decodeGoProgram(code).wasm.toString('latin1')) ?? []
  const prefixes = ['main.', `${module.replace(/[^\w.]/g, '_')}_`]
  return [...stack.matchAll(/at \$?(\S+) \(wasm:/g)].flatMap(([, name = '']) => {
    const prefix = prefixes.find((candidate) => name.startsWith(candidate))
    // "main.__server_.handle" becomes "main.server.handle".
    return prefix ? name.slice(prefix === 'main.' ? 0 : prefix.length).replace(/\.__(\w+)_\./, '.$1.') : []
  })
}

/** The globals that wasm_exec.js needs. */
export const goGlobalNames =
  'globalThis, fs, process, path, crypto, performance, Date, TextEncoder, TextDecoder, WebAssembly, console, setTimeout, clearTimeout'
