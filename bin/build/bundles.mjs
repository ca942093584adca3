// @ts-check
import { readdir } from 'node:fs/promises'
import path from 'node:path'
import { build } from 'esbuild'
import { extraEntryPoints, extraSources } from './extras.mjs'
import {
  createRealmPlugins,
  createTextPlugin,
  disableInkDevtoolsPlugin,
  realmSources,
  root,
} from './modules.mjs'

const sharedOptions = /** @satisfies {import('esbuild').BuildOptions} */ ({
  absWorkingDir: root,
  bundle: true,
  format: /** @type {const} */ ('esm'),
  platform: /** @type {const} */ ('node'),
  target: 'node26',
  outdir: 'dist',
  metafile: true,
  write: false,
  // Identifiers aren't minified, to keep stack traces readable.
  minifyWhitespace: true,
  minifySyntax: true,
  legalComments: 'none',
  // Source maps never leave the repository, so they can point to its files.
  sourcesContent: false,
  define: { 'process.env.NODE_ENV': '"production"' },
  // Bundled CommonJS packages call `require` for Node's own modules.
  banner: {
    js: "import{createRequire as __createRequire}from'node:module';const require=__createRequire(import.meta.url);",
  },
  logLevel: 'warning',
})

export const commandLineOptions = {
  ...sharedOptions,
  splitting: true,
  chunkNames: 'chunks/[name]-[hash]',
  // esbuild has a native binary, which npm installs per platform.
  external: ['esbuild'],
  plugins: [
    disableInkDevtoolsPlugin,
    ...extraSources.map(([specifier, buildText]) => createTextPlugin(specifier, buildText)),
  ],
}

/** Every virtual module, for vitest. */
export const virtualSources = new Map([...realmSources, ...extraSources])

/** The CLI, graders and comparisons share chunks, most of which load lazily. */
export async function buildCommandLine({ sourcemap = false } = {}) {
  return build({
    ...commandLineOptions,
    sourcemap,
    entryPoints: [
      { in: 'lib/cli/main.ts', out: 'main' },
      ...extraEntryPoints,
      { in: 'lib/demos/fanout/worker.ts', out: 'fanout-worker' },
      { in: 'lib/testing/check-node.ts', out: 'check-node' },
      { in: 'lib/testing/main.ts', out: 'testing-api' },
      ...(await findExerciseEntryPoints()),
    ],
  })
}

/** A bundle of its own, because shared chunks would make every grader that uses mathjs load its parser too. */
export async function buildFormulaParser({ sourcemap = false } = {}) {
  const entryPoints = [{ in: 'lib/demos/fanout/evaluate-formula.ts', out: 'evaluate-formula' }]
  return build({ ...sharedOptions, sourcemap, entryPoints })
}

/** The runner must be a single file, because its process has no permission to read other scripts. */
export const buildRunner = ({ sourcemap = false } = {}) => buildRealmHost('runner', sourcemap)

/** The process behind `replay --inspect`. */
export const buildInspector = ({ sourcemap = false } = {}) => buildRealmHost('inspector', sourcemap)

async function buildRealmHost(/** @type {string} */ name, /** @type {boolean} */ sourcemap) {
  return build({
    ...sharedOptions,
    sourcemap,
    entryPoints: [{ in: `lib/runtime/${name}/main.ts`, out: name }],
    // Node starts CommonJS about 20 ms faster.
    format: 'cjs',
    outExtension: { '.js': '.cjs' },
    banner: { js: "'use strict';" },
    define: { ...sharedOptions.define, distFolder: '__dirname' },
    plugins: createRealmPlugins(),
  })
}

/** Graders and comparisons are imported by path at run time, so each needs an entry point. */
async function findExerciseEntryPoints() {
  const files = await readdir(path.join(root, 'exercises'), { recursive: true })
  return files
    .map((file) => `exercises/${file.replaceAll(path.sep, '/')}`)
    .filter((file) => /\/(\d[^/]*\/grader\/grader|study\/comparisons\/\d[^/]*)\.ts$/.test(file))
    .sort()
    .map((file) => ({ in: file, out: file.replace(/\.ts$/, '') }))
}
