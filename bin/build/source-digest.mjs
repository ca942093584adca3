// @ts-check
import { hash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'

/** The build's inputs. The lock file stands for node_modules. */
export const sourceFolders = ['bin', 'lib', 'exercises', 'solutions']
export const sourceFiles = ['package.json', 'package-lock.json', 'tsconfig.json']

/** Holds the digest of the sources that dist/ was built from. Exists only while dist/ is complete. */
export const digestFile = 'dist/source-digest.txt'

/** Lists the sources that each command checks at start-up. */
export const stampsFile = 'dist/source-stamps.json'

/** @typedef {import('../../lib/course/installation/inspect-build.ts').SourceStamp} SourceStamp */

/** @returns {SourceStamp[]} */
export function stampSources(/** @type {string} */ root) {
  const files = sourceFolders
    .flatMap((folder) => readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true }))
    // Editors keep hidden swap files next to the sources.
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)))
  return [...sourceFiles, ...files].sort().map((name) => {
    const file = path.join(root, name)
    return [name.replaceAll(path.sep, '/'), statSync(file).mtimeMs, hash('sha256', readFileSync(file))]
  })
}

/** Omits texts, stubs, solutions and a learner's files among them, which work without a rebuild. */
export function selectCompiledSources(/** @type {SourceStamp[]} */ stamps, /** @type {object} */ bundled) {
  const code = /^(bin\/|lib\/|exercises\/task-messages).*\.(tsx?|mjs|json)$/
  return stamps.filter(([file]) => file in bundled || code.test(file) || sourceFiles.includes(file))
}

/** Hashes names and contents, because modification times miss a deleted, renamed or restored file. */
export function computeSourceDigest(/** @type {string} */ root, stamps = stampSources(root)) {
  return hash('sha256', JSON.stringify(stamps.map(([file, , sha256]) => [file, sha256])))
}

export function isDistCurrent(/** @type {string} */ root) {
  const file = path.join(root, digestFile)
  return existsSync(file) && readFileSync(file, 'utf8') === computeSourceDigest(root)
}
