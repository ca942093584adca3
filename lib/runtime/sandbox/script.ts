import vm from 'node:vm'
import { decodeGoProgram, goGlobalNames, isGoProgram } from './go/code.ts'
import { injectedGlobalNames } from './node-js/names.ts'
import { programScriptName } from './script-names.ts'

/** Marks a bundle that needs the Node.js shim. */
export const nodeJsHeader = '// Node.js\n'

/** Compiles a bundle to a script that evaluates to a `ProgramFactory`. Throws V8's SyntaxError. */
export function compileScript(code: string, lineOffset = -1): vm.Script {
  if (isGoProgram(code))
    return new vm.Script(`(({ ${goGlobalNames} }) => { ${decodeGoProgram(code).script} })`)
  // `lineOffset` cancels the wrapper's extra line, so that the source map still matches.
  const wrapped = code.startsWith(nodeJsHeader)
    ? `(({ ${injectedGlobalNames.join(', ')} }) => (async () => { ${code}\n})())`
    : `(function () { "use strict";\n${code}\nreturn __program })`
  return new vm.Script(wrapped, { filename: programScriptName, lineOffset })
}
