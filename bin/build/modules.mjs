// @ts-check
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

/** The repository. */
export const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * What went into the realm's scripts so far, for the list of licences.
 * @type {import('esbuild').Metafile[]}
 */
export const realmMetafiles = []

/**
 * Code that runs beside the learner's inside a vm context, as the text of a script that leaves its exports in a global.
 * Readable, because its frames show up in the learner's stack traces.
 * @param {string} entryPoint
 * @param {string} globalName
 * @returns {Promise<string>}
 */
async function bundleForRealm(entryPoint, globalName) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [entryPoint],
    bundle: true,
    format: 'iife',
    globalName,
    platform: 'neutral',
    target: 'es2022',
    legalComments: 'none',
    logLevel: 'warning',
    write: false,
    metafile: true,
  })
  realmMetafiles.push(metafile)
  return /** @type {import('esbuild').OutputFile} */ (outputFiles[0]).text
}

/**
 * What the runner imports as text.
 * @returns {Promise<import('esbuild').Plugin[]>}
 */
export function createRealmPlugins() {
  return Promise.all([...realmSources].map(async ([specifier, make]) => asText(specifier, await make())))
}

/** Makes each of those texts, by what it's imported as. */
export const realmSources = new Map([
  ['virtual:realm', () => bundleForRealm('lib/runtime/sandbox/realm/main.ts', '__realm')],
  ['virtual:node-js', () => bundleForRealm('lib/runtime/sandbox/node-js/main.ts', '__nodeJs')],
])

/**
 * Answers an import of `specifier` with a module whose default export is `text`.
 * @param {string} specifier
 * @param {string} text
 * @returns {import('esbuild').Plugin}
 */
function asText(specifier, text) {
  return {
    name: `text of ${specifier}`,
    setup({ onResolve, onLoad }) {
      const filter = new RegExp(`^${specifier}$`)
      onResolve({ filter }, () => ({ path: specifier, namespace: 'text' }))
      onLoad({ filter, namespace: 'text' }, () => ({ contents: text, loader: 'text' }))
    },
  }
}

/**
 * Where DEV=true is set, and it is in many a learner's shell, Ink would connect to React's developer tools and read
 * its own package.json, and has neither once it is bundled.
 * @type {import('esbuild').Plugin}
 */
export const disableInkDevtoolsPlugin = {
  name: 'Ink without its development mode',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]ink[\\/]build[\\/]utils\.js$/ }, () => ({
      contents: 'export const isDev = () => false',
    }))
    onLoad({ filter: /[\\/]ink[\\/]build[\\/]devtools\.js$/ }, () => ({ contents: '' }))
  },
}

/**
 * The JavaScript file behind a command of an installed package, to be run with `process.execPath`: the shims in
 * node_modules/.bin differ between platforms.
 * @param {string} name
 * @param {string} [command]
 * @returns {string}
 */
export function resolvePackageBin(name, command = name) {
  const home = path.join(root, 'node_modules', name)
  const { bin } = JSON.parse(readFileSync(path.join(home, 'package.json'), 'utf8'))
  return path.join(home, typeof bin === 'string' ? bin : bin[command])
}

/**
 * Gives whoever imports string-width, Ink included, the same widths sooner.
 * @type {import('esbuild').Plugin}
 */
export const fastStringWidthPlugin = {
  name: 'string-width with a short cut',
  setup({ onResolve }) {
    onResolve({ filter: /^string-width$/ }, ({ kind }) =>
      kind === 'import-statement' ? { path: path.join(root, 'bin/build/quick-width.mjs') } : undefined,
    )
  },
}

/**
 * highlight.js sets up 190 languages as it loads, while keys wait. Our texts have TypeScript; other code stays plain.
 * @type {import('esbuild').Plugin}
 */
export const highlightTypeScriptOnlyPlugin = {
  name: 'highlight.js with one language',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]highlight\.js[\\/]lib[\\/]index\.js$/ }, () => ({
      contents: `module.exports = require('./core')
        module.exports.registerLanguage('typescript', require('./languages/typescript'))`,
    }))
  },
}
