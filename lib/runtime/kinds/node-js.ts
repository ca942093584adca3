import path from 'node:path'
import type { BuildOptions } from 'esbuild'
import { bundleScript, type Confinement, shimModules } from '../build/bundle-script.ts'
import type { BundleResult, ScriptBundle } from '../program/bundle.ts'
import { builtInModuleNames } from '../program/node-js-names.ts'
import type { ProgramKind } from './kind.ts'
import { script } from './script.ts'

/** Tells this kind's hashes from the node API's. Saved runs and class reports hold them, so it can't change. */
const hashPrefix = '// Node.js\n'

/** A JavaScript or TypeScript Maelstrom node, which reads stdin. */
export const nodeJs: ProgramKind<ScriptBundle> = {
  ...script,
  execution: { usesStdio: true, slowdown: 2 },
  identify: (bundle) => hashPrefix + script.identify(bundle),
  identifyBuild: (bundle) => hashPrefix + script.identifyBuild(bundle),
}

export function buildForNodeJs(
  file: string,
  confinement: Confinement | undefined,
): Promise<BundleResult<ScriptBundle>> {
  return bundleScript('node-js', file, createNodeJsBuildOptions(file), confinement)
}

/** Build options for the Node.js shim, which supplies built-in modules through `__builtIn`. */
function createNodeJsBuildOptions(file: string): BuildOptions {
  return {
    // The bundle becomes a function body, so this wrapper keeps `export` statements out of it.
    stdin: {
      contents: `import * as program from ${JSON.stringify(`./${path.basename(file)}`)}; __exported(program)`,
      resolveDir: path.dirname(file),
      sourcefile: 'entry.js',
    },
    format: 'esm',
    conditions: ['node'],
    // acorn rejects `using` at the top level of a script.
    supported: { using: false },
    define: { 'require.main': 'module', 'import.meta': '__meta' },
    plugins: [shimModules(builtInModuleNames)],
  }
}

/** A heuristic: looks for `stdin`, readline, a read of file descriptor 0, or Bun's loop over `console`. */
export function mayReadStdin(code: string): boolean {
  return /\bstdin\b|__builtIn\("readline|\bread(File)?Sync\(0\b|\bof console\)|\bconsole\[Symbol\.asyncIterator/.test(
    code,
  )
}
