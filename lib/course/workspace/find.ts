import { isAbsolute, join, relative, resolve } from 'node:path'
import {
  findOrigin,
  getDefaultPlace,
  getLinkPath,
  isOwnedByLearner,
  type Origin,
  readRecordedPlace,
} from './clone.ts'
import { isFolder, listAncestors, resolveLinks } from './paths.ts'
import { upgradeWorkspace } from './upgrade.ts'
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

/** Finds the workspace that encloses `folder`, or that `start` created from there. A shared one comes last. */
export function locateWorkspace(folder: string): Workspace | undefined {
  const enclosing = findWorkspace(folder)
  if (enclosing && !enclosing.isShared) return enclosing
  const child = findWorkspace(join(folder, defaultWorkspaceName))
  if (child && !child.isShared) return child
  return findOwnWorkspace(findOrigin(folder)) ?? child ?? enclosing
}

/** Follows the origin's link. A clone's workspace is also found without one, as after `git clean`. */
export function findOwnWorkspace(origin: Origin): Workspace | undefined {
  const linked = recognizeWorkspace(getLinkPath(origin))
  if (linked || origin.kind === 'folder') return linked
  const recorded = readRecordedPlace(origin.folder)
  if (recorded !== undefined) return recognizeWorkspace(recorded)
  const place = getDefaultPlace(origin.folder)
  return isOwnedByLearner(place, origin.folder) ? recognizeWorkspace(place) : undefined
}
