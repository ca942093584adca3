// Which workspaces `start` moves out of a clone or `node_modules`, and where to.
import { existsSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { findPackagesFolder, getLinkPath, listPlaces, type Origin } from './clone.ts'
import { isMountedInContainer, isPinned, keepInClone } from './container.ts'
import { withDiskErrors } from './disk-error.ts'
import { mayBeTracked } from './git.ts'
import { listWorkspacesIn, type MoveOutcome, moveWorkspace } from './move.ts'
import { ensureFolder, isLink, isRealFolder, resolveLinks } from './paths.ts'
import { recordOuterPlace } from './place-record.ts'
import type { Workspace } from './workspace.ts'

/** The clone's own workspace goes first, so that it gets the default place, or the `chosen` one. */
export function relocateWorkspaces(
  origin: Origin,
  current: Workspace | undefined,
  chosen: string | undefined,
): MoveOutcome[] {
  const own = resolveLinks(getLinkPath(origin))
  const found = new Set(origin.kind === 'clone' ? listWorkspacesIn(origin.folder) : [])
  const currentFolder = current && resolveLinks(current.folder)
  if (currentFolder && findPackagesFolder(currentFolder)) found.add(currentFolder)
  for (const folder of found) {
    const isRequested = folder === own && chosen !== undefined && chosen !== own
    const isSafe = origin.kind === 'clone' && (isPinned(folder) || isMountedInContainer(origin.folder))
    if (isRequested || !isSafe || findPackagesFolder(folder)) continue
    keepInClone(folder, origin.folder)
    found.delete(folder)
  }
  const outcomes = origin.kind === 'clone' && found.delete(own) ? [moveOwnWorkspace(own, origin, chosen)] : []
  for (const folder of found) {
    if (origin.kind === 'clone' && mayBeTracked(origin, folder)) continue
    outcomes.push(moveWorkspace(folder, listPlaces(origin, basename(folder)), () => true))
  }
  return outcomes
}

function moveOwnWorkspace(from: string, clone: Origin, chosen: string | undefined): MoveOutcome {
  // Git fails on a path below a link, so it may only have seen another `start` finish.
  if (mayBeTracked(clone, from) && isRealFolder(from))
    return { kind: 'blocked', from, obstacle: { kind: 'tracked' } }
  if (chosen !== undefined) {
    if ((existsSync(chosen) || isLink(chosen)) && isRealFolder(from))
      throw new UserError(
        'folder-in-use',
        `Can't move ${from} to ${chosen}: that folder already exists. Choose a new folder, or rename the first one to use the second as it is.`,
      )
    withDiskErrors(chosen, () => ensureFolder(dirname(chosen)))
  }
  const places = chosen === undefined ? listPlaces(clone) : [chosen]
  return moveWorkspace(from, places, (place) => recordOuterPlace(clone.folder, place))
}
