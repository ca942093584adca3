import { existsSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import type { Track } from '../../../course/track/load.ts'
import {
  assertOutlivesContainer,
  checkChosenFolder,
  chooseNewFolder,
  listPrograms,
  locateStatelessWorkspace,
} from '../../../course/workspace/choose-folder.ts'
import { findOrigin, getDefaultPlace, getLinkPath, type Origin } from '../../../course/workspace/clone.ts'
import { canLinkRelatively, linkFolderTo } from '../../../course/workspace/clone-link.ts'
import {
  isLostWithContainer,
  isMountedInContainer,
  isPinned,
  keepInClone,
  pinWorkspace,
} from '../../../course/workspace/container.ts'
import { createWorkspace, ensureWorkspace, updateStubs } from '../../../course/workspace/create.ts'
import {
  findOwningClone,
  findOwnWorkspace,
  findWorkspace,
  locateWorkspace,
  recognizeWorkspace,
} from '../../../course/workspace/find.ts'
import { isInside, isLink, resolveLinks } from '../../../course/workspace/paths.ts'
import { recordLinkedPlace, recordOuterPlace } from '../../../course/workspace/place-record.ts'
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
    // The clone's link leads nowhere, and the workspace takes its place.
    if (isLink(folder) && !existsSync(folder)) rmSync(folder)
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
  if (origin.kind === 'clone') repairStaleLink(origin, chosen, context)
  const located = locateWorkspace(cwd)
  if (located && chosen === undefined) assertOutlivesContainer(located, cwd)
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
  }
  const own = chosen ?? findOwnWorkspace(origin)?.folder ?? folder
  const needsLink = origin.kind === 'clone' || (chosen !== undefined && findWorkspace(cwd) === undefined)
  if (needsLink) link(origin, resolveLinks(own), context)
  protect(workspace, chosen !== undefined, context)

  // Paths are shortest through the link.
  const linked = locateWorkspace(cwd)
  if (linked && resolveLinks(linked.folder) === resolveLinks(folder)) return linked
  if (chosen !== undefined) notify(`To use this workspace again, run commands in ${chosen}`)
  return workspace
}

/** In a copy of a clone, an absolute link still leads to the original's workspace. */
function repairStaleLink(clone: Origin, chosen: string | undefined, context: CliContext): void {
  const path = getLinkPath(clone)
  const own = isLink(path) && existsSync(path) && findOwnWorkspace(clone)
  if (!own || own.folder === path) return
  link(clone, chosen !== undefined && recognizeWorkspace(chosen) ? chosen : resolveLinks(own.folder), context)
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
      const neighbor = getDefaultPlace(origin.folder)
      if (outcome.to.startsWith(`${neighbor}-`) && recognizeWorkspace(neighbor))
        notify(`Another workspace, ${neighbor}, is unchanged.`)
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

/** Records a place that was chosen in a container. */
function protect(workspace: Workspace, isChosen: boolean, { cwd, notify }: CliContext): void {
  const folder = resolveLinks(workspace.folder)
  const around = findOrigin(folder)
  if (around.kind === 'clone' && isMountedInContainer(around.folder)) {
    if (!isPinned(folder)) notify('The clone is mounted into a container, so your work is kept in the clone.')
    keepInClone(folder, around.folder)
  } else if (isChosen) {
    const clone = findOwningClone(workspace, cwd)
    if (clone && isLostWithContainer(folder, clone.folder)) pinWorkspace(folder)
  }
}

/** Makes later commands in the origin find the workspace in the real folder `target`. */
function link(origin: Origin, target: string, { notify }: CliContext): void {
  if (isInside(resolveLinks(origin.folder), target)) return
  const path = getLinkPath(origin)
  const isClone = origin.kind === 'clone'
  const previous = [recognizeWorkspace(path), findOwnWorkspace(origin)].flatMap((workspace) =>
    workspace ? [resolveLinks(workspace.folder)] : [],
  )
  if (isClone) {
    recordOuterPlace(origin.folder, target)
    recordLinkedPlace(origin.folder, target)
  }
  // Only a clone has a record to fall back on after it moves alone.
  const outcome = linkFolderTo(
    path,
    target,
    canLinkRelatively && (isClone || isInside(target, origin.folder)),
  )
  if (outcome.kind === 'created') notify(`${path} now links to ${target}`)
  if (outcome.kind === 'failed') notify(describeLinkFailure(path, target, outcome.code))
  for (const folder of new Set(previous))
    if (folder !== target) notify(`Your other workspace, ${folder}, is unchanged.`)
}
