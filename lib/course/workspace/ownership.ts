// Other tools also create folders named `.workbench`, so that name alone doesn't make a workspace.
import { existsSync, readdirSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { getErrorCode, readIfExists } from './disk-error.ts'
import { journalPath, readLog } from './journal.ts'
import { isFolder, resolveLinks } from './paths.ts'
import { defaultWorkspaceName, markerPath, statePath, type Workspace } from './workspace.ts'

const typesFile = '.workbench/types/gossip-workbench.d.ts'

/** Returns undefined unless `folder` itself is a workspace. */
export function recognizeWorkspace(folder: string): Workspace | undefined {
  const workspace = { folder }
  if (!isFolder(statePath(workspace))) return undefined
  if (existsSync(markerPath(workspace))) return workspace

  // 1.0.0 and 1.1.0 wrote no marker, and a learner's Git rules may have left out some of their other files.
  const hasOurState = existsSync(join(folder, typesFile)) || hasAttempts(workspace)
  if (!hasOtherOwner(folder)) return hasOurState || hasOurTsconfig(folder) ? workspace : undefined
  if (!hasOurState) return undefined
  return basename(folder) === defaultWorkspaceName ? workspace : { folder, isShared: true }
}

/** Matches our entries in `.workbench/`, backups of the journal, and the files that Git and file managers add. */
const expectedStateEntry =
  /^(attacks|link|(gossip-)?(runs|tmp)|types|attempts\b.*|\..*|Thumbs\.db|desktop\.ini)$/

/** Whether an unmarked `folder` is the home folder, or has another tool's files in its `.workbench/`. */
function hasOtherOwner(folder: string): boolean {
  return (
    tryCheck(() => resolveLinks(folder) === resolveLinks(homedir())) ||
    tryCheck(() => readdirSync(statePath({ folder })).some((name) => !expectedStateEntry.test(name)))
  )
}

/** Whether an unrecognized `folder` may become a workspace. Even a familiar name like `runs` may be another tool's. */
export function isUnclaimed(folder: string): boolean {
  return !hasOtherOwner(folder) && !tryCheck(() => readdirSync(statePath({ folder })).length > 0)
}

export function hasOurTsconfig(folder: string): boolean {
  return tryCheck(() => readIfExists(join(folder, 'tsconfig.json'))?.includes(`"./${typesFile}"`) === true)
}

function hasAttempts(workspace: Workspace): boolean {
  return tryCheck(
    () =>
      statSync(journalPath(workspace)).isFile() &&
      [...readLog(journalPath(workspace)).values()].some(({ kind }) => kind === 'attempt'),
  )
}

/** Every command looks for a workspace, so an unreadable file in a parent folder must not stop it. */
function tryCheck(check: () => boolean): boolean {
  try {
    return check()
  } catch (error) {
    if (getErrorCode(error) !== undefined) return false
    throw error
  }
}

export function describeSharedWorkspace({ folder }: Workspace): string {
  const destination = join(folder, defaultWorkspaceName)
  return [
    `An earlier version made ${folder} a workspace, but other tools seem to use that folder too.`,
    'Your programs and progress there still count.',
    `To give them their own folder, create the empty file ${markerPath({ folder: destination })}.`,
    `Then move the numbered task folders, .workbench/attempts.jsonl and any .workbench/attacks to the same paths in ${destination}.`,
  ].join(' ')
}
