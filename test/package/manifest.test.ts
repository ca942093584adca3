import path from 'node:path'
import { expect, it } from 'vitest'
import { readDoc } from './docs.ts'

type Manifest = { [kind in 'dependencies' | 'devDependencies' | 'optionalDependencies']?: Versions }
type Versions = { [name: string]: string }

const manifest: Manifest = JSON.parse(readDoc('package.json'))
const locked: { [folder: string]: Manifest } = JSON.parse(readDoc('package-lock.json')).packages

it('every dependency is pinned to one version', () => {
  const versions = Object.entries({ ...manifest.dependencies, ...manifest.devDependencies })
  expect(versions.filter(([, version]) => !/^\d+\.\d+\.\d+$/.test(version))).toEqual([])
})

// npm silently omits platform packages that the registry lacks, which breaks `npm ci` on those platforms.
it('the lock file has the dependencies of every platform', () => {
  const missing = Object.entries(locked).flatMap(([folder, { dependencies, optionalDependencies }]) =>
    Object.keys({ ...dependencies, ...optionalDependencies })
      .filter((name) => !listLookupPaths(name, folder).some((candidate) => candidate in locked))
      .map((name) => `${name}, for ${folder}`),
  )
  expect(missing).toEqual([])
})

/** The paths where Node looks for a package, nearest first. */
function listLookupPaths(name: string, folder: string): string[] {
  const parent = folder.replace(/(^|\/)node_modules\/(@[^/]+\/)?[^/]+$/, '')
  const nearest = path.posix.join(folder, 'node_modules', name)
  return folder === '' ? [nearest] : [nearest, ...listLookupPaths(name, parent)]
}
