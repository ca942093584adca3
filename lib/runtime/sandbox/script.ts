import vm from 'node:vm'
import { decodeGoProgram, goGlobalNames, isGoProgram } from './go/code.ts'
import { injectedGlobalNames } from './node-js/names.ts'
import { programScriptName } from './script-names.ts'

/** Begins the code of a program that may read standard input, and finds around it what Node.js has. */
export const nodeJsHeader = '// Node.js\n'

/** A program as the engine takes it: calling what the script gives evaluates the program. Throws the engine's SyntaxError. */
export function compileScript(code: string): vm.Script {
  if (isGoProgram(code))
    return new vm.Script(`(({ ${goGlobalNames} }) => { ${decodeGoProgram(code).script} })`)
  // The wrapper has a line of its own, which the offset takes back, so that the source map still fits.
  const wrapped = code.startsWith(nodeJsHeader)
    ? `(({ ${injectedGlobalNames.join(', ')} }) => (async () => { ${code}\n})())`
    : `(function () { "use strict";\n${code}\nreturn __program })`
  return new vm.Script(wrapped, { filename: programScriptName, lineOffset: -1 })
}
