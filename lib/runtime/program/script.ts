import vm from 'node:vm'
import type { Executable } from './bundle.ts'
import { injectedGlobalNames, unsupportedGlobalNames } from './node-js-names.ts'
import { probeName } from './probe-api.ts'
import { programScriptName } from './script-names.ts'

/** The globals that wasm_exec.js needs. */
const goGlobalNames =
  'globalThis, fs, process, path, crypto, performance, Date, TextEncoder, TextDecoder, WebAssembly, console, setTimeout, clearTimeout'

export type ScriptOptions = { isInstrumented?: boolean | undefined; lineOffset?: number }

/**
 * Compiles a bundle to a script that evaluates to a `ProgramFactory` or, if it's instrumented, to a function from a
 * `Probe` to one. Throws V8's SyntaxError.
 */
export function compileScript(
  program: Executable,
  { isInstrumented, lineOffset = -1 }: ScriptOptions = {},
): vm.Script {
  // The semicolon disables "use strict", which is illegal in a function with destructured parameters.
  if (program.kind === 'go')
    return new vm.Script(`(({ ${goGlobalNames} }) => { ;${program.glue}\nreturn globalThis.Go })`)
  const { kind, code } = program
  // `lineOffset` cancels the wrapper's extra line, so that the source map still matches.
  const wrapped =
    kind === 'node-js'
      ? `(({ ${listInjectedGlobals(code)} }) => (async () => {\n${code}\n})())`
      : `(function (__builtIn) { "use strict";\n${code}\nreturn __program })`
  return new vm.Script(isInstrumented ? `(${probeName}) => ${wrapped}` : wrapped, {
    filename: programScriptName,
    lineOffset,
  })
}

/**
 * Maelstrom nodes catch their handlers' errors, which would hide a missing global, so those get stubs that end the run.
 * A program that tests for a global has a fallback, so that global stays undefined.
 */
function listInjectedGlobals(code: string): string[] {
  const tested = new Set(code.match(/(?<=\btypeof )\w+/g))
  return [...injectedGlobalNames, ...unsupportedGlobalNames.filter((name) => !tested.has(name))]
}
