// Other tools also create folders named `.workbench`, so that name alone doesn't make a workspace.
// Every command looks for a workspace, so an unreadable file in a parent folder must not stop it.
import { readdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { ignoreDiskError, readIfExists } from './disk-error.ts'
import { resolveLinks } from './paths.ts'
import { statePath } from './workspace.ts'

export const typesFile = '.workbench/types/gossip-workbench.d.ts'

/** Matches our entries in `.workbench/`, backups of the journal, and the files that Git and file managers add. */
const expectedStateEntry =
  /^(attacks|link|passed|(gossip-)?(runs|tmp)|types|attempts\b.*|\..*|Thumbs\.db|desktop\.ini)$/

/** Whether an unmarked `folder` is the home folder, or has another tool's files in its `.workbench/`. */
export function hasOtherOwner(folder: string): boolean {
  return (
    resolveLinks(folder) === ignoreDiskError(() => resolveLinks(homedir())) ||
    listStateEntries(folder).some((name) => !expectedStateEntry.test(name))
  )
}

/** Whether an unrecognized `folder` may become a workspace. Even a familiar name like `runs` may be another tool's. */
export function isUnclaimed(folder: string): boolean {
  return !hasOtherOwner(folder) && listStateEntries(folder).length === 0
}

export function hasOurTsconfig(folder: string): boolean {
  return (
    ignoreDiskError(() => readIfExists(join(folder, 'tsconfig.json')))?.includes(`"./${typesFile}"`) === true
  )
}

function listStateEntries(folder: string): string[] {
  return ignoreDiskError(() => readdirSync(statePath({ folder }))) ?? []
}
