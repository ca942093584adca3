import { statSync } from 'node:fs'
import path from 'node:path'
import enhancedResolve, { type FileSystem } from 'enhanced-resolve'
import type { Loader, Plugin } from 'esbuild'
import { confinedNamespace } from '../bundle.ts'
import { hasComputedImport } from './computed-imports.ts'
import { readBounded, realPathWithin } from './files.ts'

/**
 * Restricts a build of `entry` to the files under `root` (a real path), and calls `onRead` for each file it loads.
 *
 * Filtering esbuild's own results isn't enough: its resolver reads package.json files in parent folders, and quotes them
 * in errors. So modules are resolved and read here, and esbuild sees only virtual files.
 */
export function confineImports(entry: string, root: string, onRead: (file: string) => void): Plugin {
  const folder = path.dirname(entry)
  return {
    name: 'confined-imports',
    setup(build) {
      const conditions = build.initialOptions.conditions ?? []
      // esbuild would expand a "*" in the real path as a glob.
      if (build.initialOptions.entryPoints) build.initialOptions.entryPoints = ['entry']
      const resolveImport = createResolver(root, ['import', ...conditions])
      const resolveRequire = createResolver(root, ['require', ...conditions])
      build.onResolve({ filter: /.*/ }, ({ path: request, importer, kind }) => {
        const resolve = kind === 'require-call' ? resolveRequire : resolveImport
        const from = path.resolve(folder, path.dirname(importer))
        const file = kind === 'entry-point' ? entry : resolve(from, request)
        if (file !== undefined) return { path: path.relative(folder, file), namespace: confinedNamespace }
        // esbuild finds no packages for a virtual file, but it tolerates a missing one inside try/catch.
        if (packageName.test(request)) return undefined
        return { errors: [{ text: `"${request}" is not one of the submitted files` }] }
      })
      build.onLoad({ filter: /.*/ }, async ({ path: name, namespace, with: { type = '' } }) => {
        if (namespace !== confinedNamespace) return computedImport
        const file = path.resolve(folder, name)
        try {
          const bytes = readBounded(file)
          onRead(file)
          const loader = dataLoaders.get(type)
          if (loader !== undefined) return { contents: bytes, loader }
          const contents = disableSourceMaps(bytes.toString())
          if (await hasComputedImport(contents, name.toLowerCase(), build)) return computedImport
          // esbuild doesn't recognize uppercase extensions.
          const language = /\.[cm]?([jt]s)$/.exec(name.toLowerCase())?.[1] as Loader | undefined
          return { contents, loader: language ?? 'default' }
        } catch (error) {
          return { errors: [{ text: `can't load "${name}": ${(error as Error).message}` }] }
        }
      })
    },
  }
}

function createResolver(root: string, conditionNames: string[]) {
  const confine = (file: string) => {
    const real = realPathWithin(root, file)
    if (real !== undefined && !installedWorkbench.test(path.relative(root, real))) return real
    throw Object.assign(new Error('not found'), { code: 'ENOENT' })
  }
  const fileSystem = {
    statSync: (file: string) => statSync(confine(file)),
    readFileSync: (file: string) => readBounded(confine(file)),
  }
  const resolve = enhancedResolve.create.sync({
    fileSystem: fileSystem as unknown as FileSystem,
    symlinks: false,
    tsconfig: false,
    pnpApi: null,
    conditionNames,
    mainFields: ['module', 'main'],
    extensions: ['.tsx', '.ts', '.jsx', '.js', '.json'],
    extensionAlias: { '.js': ['.js', '.ts', '.tsx'], '.mjs': ['.mjs', '.mts'], '.cjs': ['.cjs', '.cts'] },
  })
  return (from: string, request: string): string | undefined => {
    try {
      const file = resolve(from, request)
      // enhanced-resolve escapes "#" in a path with a NUL.
      return file ? confine(file.replaceAll('\0', '')) : undefined
    } catch {
      return undefined
    }
  }
}

/** esbuild follows a source map comment to any file, bypassing plugins. The replacement keeps columns unchanged. */
function disableSourceMaps(source: string): string {
  return source.replace(/([#@] sourceMappingURL)=/g, '$1:')
}

const computedImport = { errors: [{ text: 'import paths must be string literals' }] }
const packageName = /^(node:|@)?\w[\w/-]*$/
/** Our package ships the reference solutions, and learners sometimes submit their node_modules. */
const installedWorkbench = /(^|[\\/])node_modules[\\/]gossip-workbench([\\/]|$)/i
const dataLoaders = new Map<string, Loader>([
  ['text', 'text'],
  ['json', 'json'],
  ['bytes', 'binary'],
])
