import { getLinkPath } from './clone.ts'
import { linkFolderTo } from './clone-link.ts'
import { isMountedInContainer, isPinned, keepInClone } from './container.ts'
import { findNearestWorkspace, findOwningClone, findOwnWorkspace, recognizeWorkspace } from './find.ts'
import { findBrokenLink, isInside, resolveLinks } from './paths.ts'
import { readLinkedPlace, recordLinkedPlace, recordOuterPlace } from './place-record.ts'

/**
 * A clone may be new, moved, copied or mounted. This updates its records and a broken link, so that its next move can't lead
 * back to the original. Returns both folders if the clone has left a workspace that still exists.
 */
export function followClone(cwd: string): { from: string; to: string } | undefined {
  const nearest = findNearestWorkspace(cwd)
  const clone = nearest && findOwningClone(nearest, cwd)
  const own = clone && findOwnWorkspace(clone)
  if (clone === undefined || own === undefined) return undefined
  const to = resolveLinks(own.folder)
  if (isInside(to, clone.folder)) {
    if (!isPinned(to) && isMountedInContainer(clone.folder)) keepInClone(to, clone.folder)
    return undefined
  }
  const from = resolveLinks(readLinkedPlace(clone.folder)?.original ?? to)
  recordOuterPlace(clone.folder, to)
  recordLinkedPlace(clone.folder, to)
  if (findBrokenLink(getLinkPath(clone))) linkFolderTo(getLinkPath(clone), to)
  return from !== to && recognizeWorkspace(from) ? { from, to } : undefined
}
