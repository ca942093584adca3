import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { readCourseFile } from '../installation/build-guard.ts'

/** Searches upward for our package.json, because this code runs at different depths in `lib/` and `dist/`. */
export function findPackageRoot(from: string = import.meta.url): string {
  for (let folder = dirname(fileURLToPath(from)); ; folder = dirname(folder)) {
    if (isPackageRoot(folder)) return folder
    if (folder === dirname(folder)) throw new Error(`No ${packageName} package.json found above ${from}.`)
  }
}

/** The learner API's .d.ts file. */
export const getDeclarationsPath = () => join(findPackageRoot(), 'dist', 'types', 'gossip-workbench.d.ts')

export function readExerciseFile(file: string): string {
  return readCourseFile(join(findPackageRoot(), 'exercises', file))
}

const packageName = 'gossip-workbench'

export function isPackageRoot(folder: string): boolean {
  return readPackageName(join(folder, 'package.json')) === packageName
}

function readPackageName(manifest: string): unknown {
  try {
    return JSON.parse(readFileSync(manifest, 'utf8')).name
  } catch {
    // Skip missing or malformed manifests.
    return undefined
  }
}
