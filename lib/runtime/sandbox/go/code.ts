/** Begins the code of a program written in Go. A line follows with its WebAssembly as base64, and then the script that runs it. */
const beginsInGo = '// Go\n'

export function encodeGoProgram(wasm: Uint8Array, script: string): string {
  return `${beginsInGo}${Buffer.from(wasm).toString('base64')}\n${script}`
}

export function isGoProgram(code: string): boolean {
  return code.startsWith(beginsInGo)
}

/** The two parts of a program written in Go; the script is the function body that gives the class `Go`. */
export function decodeGoProgram(code: string): { wasm: Buffer; script: string } {
  const end = code.indexOf('\n', beginsInGo.length)
  return {
    wasm: Buffer.from(code.slice(beginsInGo.length, end), 'base64'),
    // A directive at the beginning of a function whose parameters are taken apart is an error.
    script: `;${code.slice(end + 1)}\nreturn globalThis.Go`,
  }
}

/** What the script finds around it by name, beside the language. */
export const goGlobalNames =
  'globalThis, fs, process, path, crypto, performance, Date, TextEncoder, TextDecoder, WebAssembly, console, setTimeout, clearTimeout'
