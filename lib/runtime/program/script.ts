import vm from 'node:vm'
import { decodeGoProgram, goGlobalNames, isGoProgram } from './go-code.ts'
import { injectedGlobalNames, unsupportedGlobalNames } from './node-js-names.ts'
import { probeName } from './probe-api.ts'
import { programScriptName } from './script-names.ts'

/** Marks a bundle that needs the Node.js shim. */
export const nodeJsHeader = '// Node.js\n'

/** Whether the program speaks Maelstrom's protocol over stdin and stdout, instead of using the workbench's node API. */
export function isStdioProgram(code: string): boolean {
  return code.startsWith(nodeJsHeader) || isGoProgram(code)
}

export type ScriptOptions = { isInstrumented?: boolean | undefined; lineOffset?: number }

/**
 * Compiles a bundle to a script that evaluates to a `ProgramFactory` or, if it's instrumented, to a function from a
 * `Probe` to one. Throws V8's SyntaxError.
 */
export function compileScript(
  code: string,
  { isInstrumented, lineOffset = -1 }: ScriptOptions = {},
): vm.Script {
  if (isGoProgram(code))
    return new vm.Script(`(({ ${goGlobalNames} }) => { ${decodeGoProgram(code).script} })`)
  // `lineOffset` cancels the wrapper's extra line, so that the source map still matches.
  const wrapped = code.startsWith(nodeJsHeader)
    ? `(({ ${listInjectedGlobals(code)} }) => (async () => { ${code}\n})())`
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
