import { existsSync, rmdirSync, rmSync, symlinkSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { getDefaultPlace, getRecordPaths, readRecordedPlace } from './clone.ts'
import { getErrorCode, ignoreDiskError } from './disk-error.ts'
import { ensureFolder, isLink, resolveLinks } from './paths.ts'
import { writeAtomically } from './user-files.ts'

export type LinkOutcome = { kind: 'unchanged' | 'created' } | { kind: 'failed'; code: string }

/** Makes `path` a symbolic link to the real folder `target`. It replaces only another link, or an empty folder. */
export function linkFolderTo(path: string, target: string): LinkOutcome {
  if (resolveLinks(path) === target) return { kind: 'unchanged' }
  try {
    if (isLink(path)) rmSync(path, { force: true })
    else if (existsSync(path)) rmdirSync(path)
    symlinkSync(target, path, 'junction')
  } catch (error) {
    const code = getErrorCode(error)
    if (code === undefined) throw error
    // Another `start` may have just made the link.
    if (resolveLinks(path) !== target) return { kind: 'failed', code }
  }
  return { kind: 'created' }
}

/** Notes where a clone's workspace is, outside the clone. Returns whether `start` will find it there without the link. */
export function recordPlace(clone: string, place: string): boolean {
  const isRecorded = (): boolean => (readRecordedPlace(clone) ?? getDefaultPlace(clone)) === place
  // A neighbor is recorded by name, so that the two can move together.
  const text = `${dirname(place) === dirname(clone) ? basename(place) : place}\n`
  for (const path of getRecordPaths(clone).toReversed()) {
    if (isRecorded()) break
    ignoreDiskError(() => {
      ensureFolder(dirname(path))
      writeAtomically(path, text)
    })
  }
  return isRecorded()
}
