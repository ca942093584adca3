// @ts-check
// What lib/extras adds to the build. With these three lists empty, the build works without that folder.

import { build, transformSync } from 'esbuild'
import { root, scriptMetafiles } from './modules.mjs'

/**
 * Scripts that share the CLI's chunks.
 * @type {{ in: string, out: string }[]}
 */
export const extraEntryPoints = [{ in: 'lib/extras/classroom/commands/class/worker.ts', out: 'class-worker' }]

/**
 * Virtual modules, each with the function that builds its text.
 * @type {[string, () => Promise<string>][]}
 */
export const extraSources = [['virtual:player', bundlePlayer]]

/**
 * Each builds one file of dist/.
 * @type {(() => Promise<{ name: string, contents: string }>)[]}
 */
export const extraFileBuilders = [buildFingerprints]

/** Bundles the script that HTML reports inline. */
async function bundlePlayer() {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['lib/extras/web/player/main.tsx'],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    define: { 'process.env.NODE_ENV': '"production"' },
    // Reports get shared, so they carry React's license notice.
    legalComments: 'eof',
    logLevel: 'warning',
    write: false,
    metafile: true,
  })
  scriptMetafiles.push(metafile)
  return /** @type {import('esbuild').OutputFile} */ (outputFiles[0]).text
}

/** Returns the name and contents of the index that `class` compares submissions with. */
async function buildFingerprints() {
  const { buildShippedIndex, shippedIndexName } = await import(
    '../../lib/extras/classroom/copies/shipped-index.ts'
  )
  const index = buildShippedIndex(
    root,
    (source) => transformSync(source, { loader: 'ts', target: 'node26' }).code,
  )
  return { name: shippedIndexName, contents: JSON.stringify(index) }
}
