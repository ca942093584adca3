import { resolve } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import type { Track } from '../../../course/track/load.ts'
import {
  checkChosenFolder,
  chooseNewFolder,
  isMountPoint,
  listPrograms,
  locateStatelessWorkspace,
} from '../../../course/workspace/choose-folder.ts'
import { findOrigin, getLinkPath, type Origin } from '../../../course/workspace/clone.ts'
import { linkFolderTo, recordPlace } from '../../../course/workspace/clone-link.ts'
import { createWorkspace, ensureWorkspace, updateStubs } from '../../../course/workspace/create.ts'
import {
  findOwnWorkspace,
  findWorkspace,
  locateWorkspace,
  recognizeWorkspace,
} from '../../../course/workspace/find.ts'
import { isInside, resolveLinks } from '../../../course/workspace/paths.ts'
import { relocateWorkspaces } from '../../../course/workspace/relocate.ts'
import type { Workspace } from '../../../course/workspace/workspace.ts'
import { formatPath, pluralize } from '../../../render/format/text.ts'
import type { CliContext } from '../../process/context.ts'
import { describeBlockedMove, describeLinkFailure } from './notices.ts'

/** Finds or creates the workspace, in a place that outlives the installation, and restores any files that it lacks. */
export function openWorkspace(track: Track, option: string | undefined, context: CliContext): Workspace {
  const { cwd, notify } = context
  const create = (folder: string): Workspace => {
    const hadPrograms = listPrograms(folder, track).length > 0
    const created = createWorkspace(folder, track)
    notify(
      hadPrograms
        ? `Recreated the missing .workbench folder in ${resolveLinks(folder)}. Your programs are unchanged. ` +
            'Grade them again to recover your progress.'
        : `Created a workspace in ${resolveLinks(folder)}`,
    )
    return created
  }
  const origin = findOrigin(cwd)
  const chosen = option === undefined ? undefined : checkChosenFolder(resolve(cwd, option), track)
  const located = locateWorkspace(cwd)
  const stateless = located || chosen ? undefined : locateStatelessWorkspace(cwd, track)
  const before = stateless ? create(stateless.folder) : located
  const movedTo = relocate(origin, before, chosen, context)
  const folder = chosen ?? movedTo ?? locateWorkspace(cwd)?.folder ?? chooseNewFolder(origin, track)
  const existing = recognizeWorkspace(folder)
  const workspace = existing ?? create(folder)
  if (existing) {
    for (const file of ensureWorkspace(workspace, track))
      notify(`Added missing file ${formatPath(file, cwd)}.`)
    const updated = updateStubs(workspace, track)
    if (updated.length > 0) notify(`Updated ${pluralize(updated.length, 'stub')} that you haven't edited.`)
  } else if (origin.kind === 'clone' && chosen === undefined && isMountPoint(origin.folder))
    notify(
      'The clone is on a separate disk. In a container, keep your work on a volume: `npx workbench start --workspace <folder>`.',
    )
  const own = chosen ?? findOwnWorkspace(origin)?.folder ?? folder
  const needsLink = origin.kind === 'clone' || (chosen !== undefined && findWorkspace(cwd) === undefined)
  if (needsLink) link(origin, resolveLinks(own), context)

  // Paths are shortest through the link.
  const linked = locateWorkspace(cwd)
  if (linked && resolveLinks(linked.folder) === resolveLinks(folder)) return linked
  if (chosen !== undefined) notify(`To use this workspace again, run commands in ${chosen}`)
  return workspace
}

/** Returns the new place of the `current` workspace, if it moved. */
function relocate(
  origin: Origin,
  current: Workspace | undefined,
  chosen: string | undefined,
  { notify }: CliContext,
): string | undefined {
  const currentFolder = current && resolveLinks(current.folder)
  let movedTo: string | undefined
  for (const outcome of relocateWorkspaces(origin, current, chosen)) {
    if (outcome.kind === 'moved') {
      notify(`Moved your workspace from ${outcome.from} to ${outcome.to}, where Git and npm can't delete it.`)
      if (outcome.from === currentFolder) movedTo = outcome.to
    } else if (outcome.kind === 'blocked') {
      const message = describeBlockedMove(outcome.from, outcome.obstacle)
      if (chosen !== undefined && outcome.from === resolveLinks(getLinkPath(origin)))
        throw new UserError('move-blocked', message, 3)
      notify(message)
    }
  }
  return movedTo
}

/** Makes later commands in the origin find the workspace in the real folder `target`. */
function link(origin: Origin, target: string, { notify }: CliContext): void {
  if (isInside(resolveLinks(origin.folder), target)) return
  const path = getLinkPath(origin)
  const previous = findOwnWorkspace(origin)
  const previousFolder = previous && resolveLinks(previous.folder)
  if (origin.kind === 'clone' && !isInside(target, origin.folder)) recordPlace(origin.folder, target)
  const outcome = linkFolderTo(path, target)
  if (outcome.kind === 'created') notify(`${path} now links to ${target}`)
  if (outcome.kind === 'failed') notify(describeLinkFailure(path, target, outcome.code))
  if (previousFolder !== undefined && previousFolder !== target)
    notify(`Your other workspace, ${previousFolder}, is unchanged.`)
}
