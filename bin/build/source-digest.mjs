// @ts-check
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

/** The build's inputs. The lock file stands for node_modules. */
export const sourceFolders = ['bin', 'lib', 'exercises', 'solutions']
export const sourceFiles = ['package.json', 'package-lock.json', 'tsconfig.json']

/** Holds the digest of the sources that dist/ was built from. Exists only while dist/ is complete. */
export const digestFile = 'dist/source-digest.txt'

/** Hashes names and contents, because modification times miss a deleted, renamed or restored file. */
export function computeSourceDigest(/** @type {string} */ root) {
  const files = sourceFolders
    .flatMap((folder) => readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true }))
    // Editors keep hidden swap files next to the sources.
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)))
  const hash = createHash('sha256')
  for (const file of [...sourceFiles, ...files].sort())
    hash.update(`\0${file}\0`).update(readFileSync(path.join(root, file)))
  return hash.digest('hex')
}

export function isDistCurrent(/** @type {string} */ root) {
  const file = path.join(root, digestFile)
  return existsSync(file) && readFileSync(file, 'utf8') === computeSourceDigest(root)
}
