import path from 'node:path'
import type { BuildOptions, Plugin } from 'esbuild'
import { builtInModuleNames } from '../program/node-js-names.ts'

/** A heuristic: looks for `stdin`, readline, or a read of file descriptor 0. */
export function mayReadStdin(code: string): boolean {
  return /\bstdin\b|__builtIn\("readline|\bread(File)?Sync\(0\b/.test(code)
}

/** Build options for the Node.js shim, which supplies built-in modules through `__builtIn`. */
export function createNodeJsBuildOptions(file: string): BuildOptions {
  return {
    // The bundle becomes a function body, so this wrapper keeps `export` statements out of it.
    stdin: {
      contents: `import * as program from ${JSON.stringify(`./${path.basename(file)}`)}; __exported(program)`,
      resolveDir: path.dirname(file),
      sourcefile: 'entry.js',
    },
    format: 'esm',
    conditions: ['node'],
    define: { 'require.main': 'module', 'import.meta': '__meta' },
    plugins: [shimModules(builtInModuleNames)],
  }
}

/** Resolves the Node.js modules in `names` to calls of `__builtIn`. */
export const shimModules = (names: string[]): Plugin => ({
  name: 'shim-built-ins',
  setup(build) {
    build.onResolve({ filter: new RegExp(`^(node:)?(${names.join('|')})$`) }, ({ path: name }) => ({
      path: name.replace('node:', ''),
      namespace: 'node-js',
    }))
    build.onLoad({ filter: /.*/, namespace: 'node-js' }, ({ path: name }) => ({
      contents: `module.exports = __builtIn(${JSON.stringify(name)})`,
    }))
  },
})
