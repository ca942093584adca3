// @ts-check
import path from 'node:path'
import { build, transformSync } from 'esbuild'
import { root } from './modules.mjs'

/** Returns the name and contents of the index that `class` compares submissions with. */
export async function buildFingerprints() {
  // Node.js 20 can't import TypeScript.
  const { outputFiles } = await build({
    entryPoints: [path.join(root, 'lib/extras/classroom/copies/shipped-index.ts')],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
  })
  const url = `data:text/javascript,${encodeURIComponent(outputFiles[0]?.text ?? '')}`
  /** @type {typeof import('../../lib/extras/classroom/copies/shipped-index.ts')} */
  const { buildShippedIndex, shippedIndexName } = await import(url)
  const index = buildShippedIndex(
    root,
    (source) => transformSync(source, { loader: 'ts', target: 'es2022' }).code,
  )
  return { name: shippedIndexName, contents: JSON.stringify(index) }
}
