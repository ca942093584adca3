import { isAbsolute, join, relative, resolve } from 'node:path'
import { recognizeWorkspace } from './ownership.ts'
import { listAncestors, resolveLinks } from './paths.ts'
import { defaultWorkspaceName, type Workspace } from './workspace.ts'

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

/** Finds the workspace that encloses `folder`, or the default workspace directly inside it. A shared one comes last. */
export function locateWorkspace(folder: string): Workspace | undefined {
  const enclosing = findWorkspace(folder)
  if (enclosing && !enclosing.isShared) return enclosing
  return findWorkspace(join(folder, defaultWorkspaceName)) ?? enclosing
}
