// Where `start` may create a workspace, after `locateWorkspace` has found none.
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import { withDiskErrors } from './disk-error.ts'
import { hasOurTsconfig, isUnclaimed, recognizeWorkspace } from './ownership.ts'
import { isFolder, listAncestors } from './paths.ts'
import { defaultWorkspaceName, stateFolderName, taskFilePath, type Workspace } from './workspace.ts'

/** Recognizes a workspace whose `.workbench/` was deleted, by its task files. */
export function locateStatelessWorkspace(cwd: string, track: Track): Workspace | undefined {
  const ancestors = listAncestors(cwd)
  const child = join(cwd, defaultWorkspaceName)
  const folder = [...ancestors, child].find((folder) => {
    const programs = allTasks(track)
      .map((task) => taskFilePath({ folder }, task))
      .filter((file) => existsSync(file))
    if (programs.length === 0 || !isUnclaimed(folder)) return false
    // A stray copy of a program doesn't make a distant parent, such as Downloads, ours.
    const isNear = [cwd, child].includes(folder) || programs.some((file) => ancestors.includes(dirname(file)))
    return isNear || hasOurTsconfig(folder)
  })
  return folder === undefined ? undefined : { folder }
}

/** A folder still counts as empty with these. An interrupted `start` may have left an empty state folder. */
const ignoredEntries = [stateFolderName, '.git', '.DS_Store', 'Thumbs.db', 'desktop.ini', 'lost+found']

/** Returns the folder for a new workspace. Throws a UserError if it's in use for something else. */
export function chooseNewFolder(cwd: string): string {
  const folder = join(cwd, defaultWorkspaceName)
  const entries = isFolder(folder) ? withDiskErrors(folder, () => readdirSync(folder)) : []
  const isEmpty = entries.every((name) => ignoredEntries.includes(name)) && isUnclaimed(folder)
  // Another `start` may have just created the workspace.
  if (isEmpty || recognizeWorkspace(folder)) return folder
  throw new UserError(
    'folder-in-use',
    `Can't create a workspace in ${folder}: that folder already has other files. ` +
      'Rename it, or run `npx workbench start` in another folder.',
  )
}
