// `git clean`, `npm ci` and deleting a clone all erase files without asking, so a workspace stays out of their reach.
import { existsSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { ignoreUserError } from '../../common/user-error.ts'
import { isPackageRoot } from '../track/root.ts'
import { readIfExists } from './disk-error.ts'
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
  const names = Array.from({ length: 99 }, (_, index) => (index === 0 ? name : `${name}-${index + 1}`))
  const parents = kind === 'clone' ? [dirname(folder), resolveLinks(homedir())] : [folder]
  return parents.flatMap((parent) => names.map((name) => join(parent, name)))
}

export function getDefaultPlace(clone: string): string {
  return join(dirname(clone), defaultWorkspaceName)
}

/**
 * If a clone's workspace isn't in the default place, one of these files names it, so that it's found without the link.
 * The first is for a clone whose parent folder is read-only.
 */
export function getRecordPaths(clone: string): [inHome: string, besideClone: string] {
  return [
    join(homedir(), '.gossip-workbench', clone.replace(':', ''), 'workspace'),
    join(dirname(clone), `.${basename(clone)}.workspace`),
  ]
}

export function readRecordedPlace(clone: string): string | undefined {
  for (const path of getRecordPaths(clone)) {
    const text = isOwnedByLearner(path, clone) && ignoreUserError(() => readIfExists(path)?.toString())
    if (text) return resolve(dirname(clone), text.replace(/\r?\n$/, ''))
  }
  return undefined
}

/** In a folder such as /tmp, the clone's neighbors may be another user's. Some disks report one owner for every file. */
export function isOwnedByLearner(path: string, clone: string): boolean {
  return existsSync(path) && [process.getuid?.(), statSync(clone).uid].includes(statSync(path).uid)
}
