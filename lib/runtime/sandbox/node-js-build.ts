import path from 'node:path'
import type { BuildOptions, Plugin } from 'esbuild'
import { builtInModuleNames } from './node-js/names.ts'

/** Whether a program looks as if it read standard input: by that name, by lines, or all of it at once. */
export function mayReadStdin(code: string): boolean {
  return /\bstdin\b|__builtIn\("readline|\bread(File)?Sync\(0\b/.test(code)
}

/** How a program is bundled that is to find Node.js around it; its modules come by the name `__builtIn`. */
export function createNodeJsBuildOptions(file: string): BuildOptions {
  return {
    // Nothing but this imports it, so that no `export` stands in what becomes the body of a function.
    stdin: {
      contents: `import * as program from ${JSON.stringify(`./${path.basename(file)}`)}; __exported(program)`,
      resolveDir: path.dirname(file),
      sourcefile: 'entry.js',
    },
    format: 'esm',
    conditions: ['node'],
    define: { 'require.main': 'module', 'import.meta': '__meta' },
    plugins: [modulesOfNodeJs],
  }
}

const modulesOfNodeJs: Plugin = {
  name: 'modules-of-node-js',
  setup(build) {
    build.onResolve(
      { filter: new RegExp(`^(node:)?(${builtInModuleNames.join('|')})$`) },
      ({ path: name }) => ({
        path: name.replace('node:', ''),
        namespace: 'node-js',
      }),
    )
    build.onLoad({ filter: /.*/, namespace: 'node-js' }, ({ path: name }) => ({
      contents: `module.exports = __builtIn(${JSON.stringify(name)})`,
    }))
  },
}
