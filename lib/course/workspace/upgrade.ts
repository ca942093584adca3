import { existsSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ignoreUserError } from '../../common/user-error.ts'
import { ignoreDiskError, readIfExists } from './disk-error.ts'
import { journalPath, readLog } from './journal.ts'
import { hasOtherOwner, hasOurTsconfig, typesFile } from './ownership.ts'
import { createNewerFormatError } from './upgrade-journal.ts'
import { defaultWorkspaceName, markerPath, type Workspace, workspaceFormat } from './workspace.ts'

/**
 * Reads a folder that has a `.workbench/` as today's format. Returns undefined if it's another tool's, and throws a
 * UserError if it's from a newer release.
 */
export function upgradeWorkspace(folder: string): Workspace | undefined {
  const workspace = { folder }
  const marker = markerPath(workspace)
  if (existsSync(marker)) {
    if ((readFormat(workspace) ?? 1) > workspaceFormat)
      throw createNewerFormatError(`The workspace ${folder}`)
    return workspace
  }

  // 1.0.0 and 1.1.0 wrote no marker, and a learner's Git rules may have left out some of their other files.
  const hasOurState = existsSync(join(folder, typesFile)) || hasAttempts(workspace)
  if (!hasOtherOwner(folder)) return hasOurState || hasOurTsconfig(folder) ? workspace : undefined
  if (!hasOurState) return undefined
  // They also took over any folder that had a `.workbench/`, even the home folder.
  return basename(folder) === defaultWorkspaceName ? workspace : { folder, isShared: true }
}

/** Up to 3.2.3, the marker named no format. */
function readFormat(workspace: Workspace): number | undefined {
  const [, format] =
    /^format: (\d+)/m.exec(`${ignoreUserError(() => readIfExists(markerPath(workspace)))}`) ?? []
  return format === undefined ? undefined : Number(format)
}

/** The releases that named no format also created their workspaces in the clone. */
export const mayHaveBegunInClone = (workspace: Workspace): boolean => readFormat(workspace) === undefined

function hasAttempts(workspace: Workspace): boolean {
  const path = journalPath(workspace)
  const entries = ignoreDiskError(() => (statSync(path).isFile() ? [...readLog(path).values()] : [])) ?? []
  return entries.some(({ kind }) => kind === 'attempt')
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
