// @ts-check
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

export const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * Metafiles of the embedded scripts built so far, used to collect licenses.
 * @type {import('esbuild').Metafile[]}
 */
export const scriptMetafiles = []

/**
 * Bundles a script for the realm (the vm context that runs the learner's code) and assigns its exports to a global.
 * It isn't minified, because its frames appear in the learner's stack traces.
 * @param {string} entryPoint
 * @param {string | undefined} globalName
 * @param {import('esbuild').BuildOptions} [options]
 * @returns {Promise<string>}
 */
async function bundleForRealm(entryPoint, globalName, options) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [entryPoint],
    bundle: true,
    format: 'iife',
    ...(globalName && { globalName }),
    platform: 'neutral',
    target: 'node26',
    legalComments: 'none',
    logLevel: 'warning',
    ...options,
    write: false,
    metafile: true,
  })
  scriptMetafiles.push(metafile)
  return /** @type {import('esbuild').OutputFile} */ (outputFiles[0]).text
}

/** @type {import('esbuild').BuildOptions} */
const urlOptions = {
  // As it loads, whatwg-url reads two getters of this hidden class. They must throw for any other object.
  banner: {
    js: 'class SharedArrayBuffer { get byteLength() { throw new TypeError() } get growable() { throw new TypeError() } }',
  },
  // Its encoders' browser build needs a TextDecoder for every encoding. The portable build looks for optional globals,
  // such as Buffer, which would load that package too. `global` is an empty object.
  platform: 'neutral',
  mainFields: ['main'],
  define: { globalThis: 'global' },
  // The URL class uses only UTF-8, and the other encodings' tables would add half to the package's size.
  alias: { '@exodus/bytes/encoding.js': '@exodus/bytes/encoding-lite.js' },
}

/** Bundles each package of the sandbox separately, so that a program loads only those it uses. */
export async function bundlePackages() {
  const names =
    'assert buffer event-target-shim path-browserify readable-stream string_decoder util whatwg-url'
  const sources = names.split(' ').map(async (name) => [
    name,
    await bundleForRealm(name, undefined, {
      format: 'cjs',
      platform: 'browser',
      // The sandbox supplies these, so that a node has only one Buffer and one EventEmitter.
      external: ['abort-controller', 'buffer', 'events', 'process', 'string_decoder', 'util'].filter(
        (other) => other !== name,
      ),
      minifyWhitespace: true,
      // is-callable's package.json has a string for "sideEffects". esbuild then keeps its code, which is safe.
      logOverride: { 'package.json': 'silent' },
      ...(name === 'whatwg-url' && urlOptions),
    }),
  ])
  return JSON.stringify(Object.fromEntries(await Promise.all(sources)))
}

/**
 * The exports of Node.js 26.15's modules, so that the sandbox can name an export that it lacks. Asking the running
 * Node.js would make the build depend on its version.
 */
const readNodeJsExports = () => readFileSync(path.join(root, 'bin/build/node-js-exports.json'), 'utf8')

/** Plugins that let the runner import the realm scripts as strings. */
export function createRealmPlugins() {
  return [...realmSources].map(([specifier, buildSource]) => createTextPlugin(specifier, buildSource))
}

/** Maps each virtual module to a function that builds its source. */
export const realmSources = new Map([
  ['virtual:realm', () => bundleForRealm('lib/runtime/realm/main.ts', '__realm')],
  [
    'virtual:node-js',
    () =>
      bundleForRealm('lib/runtime/node-js/main.ts', '__nodeJs', {
        mainFields: ['main'],
        define: { nodeJsExports: readNodeJsExports() },
      }),
  ],
  [
    'virtual:inspector',
    () => bundleForRealm('node_modules/node-inspect-extracted/dist/inspect.js', '__inspector'),
  ],
  ['virtual:go', () => bundleForRealm('lib/runtime/go/main.ts', '__go')],
  ['virtual:probe', () => bundleForRealm('lib/runtime/probe/main.ts', '__probe')],
])

/**
 * Resolves `specifier` to a module whose default export is the result of `buildText`.
 * @param {string} specifier
 * @param {() => Promise<string>} buildText
 * @returns {import('esbuild').Plugin}
 */
export function createTextPlugin(specifier, buildText) {
  return {
    name: specifier,
    setup({ onResolve, onLoad }) {
      const filter = new RegExp(`^${specifier}$`)
      onResolve({ filter }, () => ({ path: specifier, namespace: 'text' }))
      onLoad({ filter, namespace: 'text' }, async () => ({ contents: await buildText(), loader: 'text' }))
    },
  }
}

/**
 * With DEV=true in the environment, Ink connects to React DevTools, which we don't ship.
 * @type {import('esbuild').Plugin}
 */
export const disableInkDevtoolsPlugin = {
  name: 'stub-react-devtools',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]ink[\\/]build[\\/]devtools\.js$/ }, () => ({ contents: '' }))
  },
}

/**
 * Finds the script behind a package's command. The shims in node_modules/.bin aren't portable.
 * @param {string} name
 * @param {string} [command]
 * @returns {string}
 */
export function resolvePackageBin(name, command = name) {
  const packageDir = path.join(root, 'node_modules', name)
  const { bin } = JSON.parse(readFileSync(path.join(packageDir, 'package.json'), 'utf8'))
  return path.join(packageDir, typeof bin === 'string' ? bin : bin[command])
}
