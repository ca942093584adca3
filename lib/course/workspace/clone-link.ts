import { existsSync, readlinkSync, rmdirSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, relative } from 'node:path'
import { getErrorCode, ignoreDiskError } from './disk-error.ts'
import { isLink, resolveLinks } from './paths.ts'

export type LinkOutcome = { kind: 'unchanged' | 'created' } | { kind: 'failed'; code: string }

/** A relative link lets the two folders be copied together. Windows makes every junction absolute. */
export const canLinkRelatively = process.platform !== 'win32'

/** Makes `path` a symbolic link to the real folder `target`. It replaces only another link, or an empty folder. */
export function linkFolderTo(path: string, target: string, isRelative = canLinkRelatively): LinkOutcome {
  const text = isRelative ? relative(resolveLinks(dirname(path)), target) : target
  const isCurrent = (): boolean =>
    resolveLinks(path) === target &&
    (!isRelative || (ignoreDiskError(() => readlinkSync(path)) ?? text) === text)
  if (isCurrent()) return { kind: 'unchanged' }
  try {
    if (isLink(path)) rmSync(path, { force: true })
    else if (existsSync(path)) rmdirSync(path)
    symlinkSync(text, path, 'junction')
  } catch (error) {
    const code = getErrorCode(error)
    if (code === undefined) throw error
    // Another `start` may have just made the link. In a read-only clone, an absolute link still works.
    return resolveLinks(path) === target ? { kind: 'unchanged' } : { kind: 'failed', code }
  }
  return { kind: 'created' }
}
