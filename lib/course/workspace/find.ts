import { isAbsolute, join, relative, resolve } from 'node:path'
import { isFolder, listAncestors, resolveLinks } from './paths.ts'
import { stateFolderName, type Workspace } from './workspace.ts'

/**
 * Finds the nearest folder at or above `from` that contains `.workbench/`. `from` may be a symbolic link into a
 * workspace, or the target of a link out of one. In the second case, only the shell's $PWD has the link's path.
 */
export function findWorkspace(from: string, shellFolder = process.env.PWD): Workspace | undefined {
  const real = resolveLinks(resolve(from))
  const paths = [resolve(from), real]
  if (shellFolder && isAbsolute(shellFolder)) {
    const target = resolveLinks(shellFolder)
    if (listAncestors(real).includes(target)) paths.push(join(shellFolder, relative(target, real)))
  }
  const folder = paths.flatMap(listAncestors).find((path) => isFolder(join(path, stateFolderName)))
  return folder === undefined ? undefined : { folder }
}

export const defaultWorkspaceName = 'gossip-workspace'

/** Finds the workspace that encloses `folder`, or the default workspace directly inside it. */
export function locateWorkspace(folder: string): Workspace | undefined {
  return findWorkspace(folder) ?? findWorkspace(join(folder, defaultWorkspaceName))
}
