import { readFile } from 'node:fs/promises'
import type { Loader } from 'esbuild'
import type { Confinement } from '../../../runtime/build/bundle-script.ts'
import { isWithin } from './files.ts'

/**
 * Restricts a build to `root`, the real path of a private copy, and calls `onRead` for each file that it loads. Under
 * bubblewrap, this hides the reference solutions. Without it, it hides every other file too.
 */
export function confineImports(root: string, onRead: (file: string) => void): Confinement {
  const isSubmitted = (file: string) => isWithin(root, file) && !yarnVirtualFolder.test(file)
  const rejection = { errors: [{ text: 'only submitted files can be imported' }] }
  return {
    mayQuote: isSubmitted,
    plugin: {
      name: 'confine-imports',
      setup(build) {
        build.onLoad({ filter: /.*/ }, async ({ path: file, namespace, with: { type = '' } }) => {
          if (namespace !== 'file' || !isSubmitted(file)) return rejection
          const bytes = await readFile(file).catch(() => undefined)
          if (bytes === undefined) return rejection
          onRead(file)
          const dataLoader = dataLoaders.get(type)
          if (dataLoader !== undefined) return { contents: bytes, loader: dataLoader }
          // esbuild follows a source map comment to any file, bypassing plugins. The columns must stay the same.
          const contents = bytes.toString().replace(/([#@] sourceMappingURL)=/g, '$1:')
          return { contents, loader: 'default' }
        })
      },
    },
  }
}

/** esbuild reads "__virtual__/x/2/file" as "../../file". */
const yarnVirtualFolder = /__virtual__|\$\$virtual/

const dataLoaders = new Map<string, Loader>([
  ['text', 'text'],
  ['json', 'json'],
  ['bytes', 'binary'],
])
