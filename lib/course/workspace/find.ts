import { basename, isAbsolute, join, relative, resolve } from 'node:path'
import { ignoreUserError } from '../../common/user-error.ts'
import { findPackageRoot } from '../track/root.ts'
import { findOrigin, getDefaultPlace, getLinkPath, isOwnedByLearner, type Origin } from './clone.ts'
import { createStaleLinkError, rejectStrayPrograms } from './conflict.ts'
import { isPinned } from './container.ts'
import { isTracked } from './git.ts'
import { isFolder, isLink, isRealFolder, listAncestors, resolveLinks } from './paths.ts'
import { listRecordedPlaces, readLinkedPlace } from './place-record.ts'
import { mayHaveBegunInClone, upgradeWorkspace } from './upgrade.ts'
import { defaultWorkspaceName, statePath, type Workspace } from './workspace.ts'

/** Returns undefined unless `folder` itself is a workspace. Throws a UserError if its format is too new. */
export function recognizeWorkspace(folder: string): Workspace | undefined {
  return isFolder(statePath({ folder })) ? upgradeWorkspace(folder) : undefined
}

/**
 * Finds the nearest workspace at or above `from`. `from` may be a symbolic link into a
 * workspace, or the target of a link out of one. In the second case, only the shell's $PWD has the link's path.
 */
export function findWorkspace(from: string, shellFolder = process.env.PWD): Workspace | undefined {
  const real = resolveLinks(resolve(from))
  const paths = [resolve(from), real]
  if (shellFolder && isAbsolute(shellFolder)) {
    const target = resolveLinks(shellFolder)
    if (listAncestors(real).includes(target)) paths.push(join(shellFolder, relative(target, real)))
  }
  for (const folder of new Set(paths.flatMap(listAncestors))) {
    const workspace = recognizeWorkspace(folder)
    if (workspace) return workspace
  }
  return undefined
}

/**
 * Finds the workspace that encloses `folder`, or that `start` created from there. Throws a UserError if another folder
 * also looks like that workspace.
 */
export function locateWorkspace(folder: string): Workspace | undefined {
  const workspace = findNearestWorkspace(folder)
  if (workspace) rejectLookalikes(workspace, folder)
  return workspace
}

/** A shared workspace comes last. */
export function findNearestWorkspace(folder: string): Workspace | undefined {
  const enclosing = findWorkspace(folder)
  if (enclosing && !enclosing.isShared) return enclosing
  const child = findWorkspace(join(folder, defaultWorkspaceName))
  if (child && !child.isShared) return child
  return findOwnWorkspace(findOrigin(folder)) ?? child ?? enclosing
}

/** Follows the origin's link. A clone's workspace is also found without one, as after `git clean`. */
export function findOwnWorkspace(origin: Origin): Workspace | undefined {
  const link = getLinkPath(origin)
  const linked = recognizeWorkspace(link)
  if (origin.kind === 'folder') return linked
  // A real folder is the clone's own if it was created or committed there, and the clone hasn't had a link since.
  const isNative =
    linked && !isLink(link) && (isPinned(link) || mayHaveBegunInClone(linked) || isTracked(origin, link))
  const canBeOverruled = !isNative || readLinkedPlace(origin.folder) !== undefined
  const placed = canBeOverruled ? findPlacedWorkspace(origin.folder) : undefined
  if (linked === undefined || placed === undefined) return linked ?? placed
  const target = resolveLinks(link)
  const place = resolveLinks(placed.folder)
  // In a copy, an absolute link still leads to the original, whose name is the same.
  const isDisplaced = target !== place && (isRealFolder(link) || basename(target) === basename(place))
  return isDisplaced ? placed : linked
}

function findPlacedWorkspace(clone: string): Workspace | undefined {
  const recorded = listRecordedPlaces(clone)
  const listIfOwned = (folder: string): string[] => (isOwnedByLearner(folder, clone) ? [folder] : [])
  const folders =
    recorded.length === 0
      ? listIfOwned(getDefaultPlace(clone))
      : recorded.flatMap(({ neighbor, original }) => [...listIfOwned(neighbor), original])
  return folders.values().map(recognizeWorkspace).find(Boolean)
}

/** The clone that `workspace` belongs to: the one around `cwd`, or else the installation. */
export function findOwningClone(workspace: Workspace, cwd: string): Origin | undefined {
  const isWorkspace = (folder: string | undefined): boolean =>
    folder !== undefined && resolveLinks(folder) === resolveLinks(workspace.folder)
  const origin = findOrigin(cwd)
  if (origin.kind === 'clone' && isWorkspace(getLinkPath(origin))) return origin
  return [origin, findOrigin(findPackageRoot())].find(
    (clone) => clone.kind === 'clone' && isWorkspace(ignoreUserError(() => findOwnWorkspace(clone))?.folder),
  )
}

/** Throws a UserError if the `gossip-workspace` of the workspace's clone leads to other programs. */
export function rejectLookalikes(workspace: Workspace, cwd = workspace.folder): void {
  const clone = findOwningClone(workspace, cwd)
  const own = clone && findOwnWorkspace(clone)
  if (clone === undefined || own === undefined) return
  const link = getLinkPath(clone)
  const folder = resolveLinks(own.folder)
  if (resolveLinks(link) === folder) return
  if (isRealFolder(link)) rejectStrayPrograms(link, folder)
  else if (recognizeWorkspace(link)) throw createStaleLinkError(clone.folder, link, folder)
}
