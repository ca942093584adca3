import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { listAncestors, resolveLinks } from './paths.ts'
import type { Workspace } from './workspace.ts'

/** Whether Git tracks the file. In a repository that Git can't read, it may. */
export const mayBeTracked = (workspace: Workspace, file: string): boolean =>
  isTracked(workspace, file) ?? true

/** Returns undefined if Git is missing, or can't read the repository. */
export function isTracked({ folder }: Workspace, file: string): boolean | undefined {
  if (!listAncestors(resolveLinks(folder)).some((ancestor) => existsSync(join(ancestor, '.git'))))
    return false
  // A lock could block the learner's own Git command.
  const args = ['-C', folder, '--no-optional-locks', 'ls-files', '--', relative(folder, file)]
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', timeout: 5000, windowsHide: true })
  return status === 0 ? stdout !== '' : undefined
}
