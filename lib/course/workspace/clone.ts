// `git clean`, `npm ci` and deleting a clone all erase files without asking, so a workspace stays out of their reach.
import { existsSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { isPackageRoot } from '../track/root.ts'
import { isMountedInContainer } from './container.ts'
import { listAncestors, resolveLinks } from './paths.ts'
import { defaultWorkspaceName } from './workspace.ts'

/** The folder whose `gossip-workspace` leads to the workspace: a clone of the workbench, or any other folder. */
export type Origin = { kind: 'clone' | 'folder'; folder: string }

export function findOrigin(from: string): Origin {
  const packages = findPackagesFolder(from)
  const folder = packages === undefined ? resolve(from) : dirname(packages)
  const clone = listAncestors(resolveLinks(folder)).findLast(
    (ancestor) => existsSync(join(ancestor, 'bin', 'workbench.mjs')) && isPackageRoot(ancestor),
  )
  return clone === undefined ? { kind: 'folder', folder } : { kind: 'clone', folder: clone }
}

/** The outermost `node_modules` at or above `from`. */
export function findPackagesFolder(from: string): string | undefined {
  return listAncestors(resolveLinks(resolve(from))).findLast((folder) => basename(folder) === 'node_modules')
}

export function getLinkPath({ folder }: Origin): string {
  return join(folder, defaultWorkspaceName)
}

/** The folders that may hold a workspace called `name`, best first. */
export function listPlaces({ kind, folder }: Origin, name = defaultWorkspaceName): string[] {
  const goesOutside = kind === 'clone' && !isMountedInContainer(folder)
  return goesOutside ? listPlacesOutside(folder, name) : listPlacesIn(folder, name)
}

export function listPlacesOutside(clone: string, name = defaultWorkspaceName): string[] {
  return [dirname(clone), resolveLinks(homedir())].flatMap((parent) => listPlacesIn(parent, name))
}

function listPlacesIn(parent: string, name: string): string[] {
  return Array.from({ length: 99 }, (_, index) => join(parent, index === 0 ? name : `${name}-${index + 1}`))
}

export function getDefaultPlace(clone: string): string {
  return join(dirname(clone), defaultWorkspaceName)
}

/** In a folder such as /tmp, the clone's neighbors may be another user's. Some disks report one owner for every file. */
export function isOwnedByLearner(path: string, clone: string): boolean {
  return existsSync(path) && [process.getuid?.(), statSync(clone).uid].includes(statSync(path).uid)
}
