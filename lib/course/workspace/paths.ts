import { realpathSync } from 'node:fs'
import { dirname } from 'node:path'

/** Returns an absolute path followed by each of its parents, nearest first. */
export function listAncestors(path: string): string[] {
  return dirname(path) === path ? [path] : [path, ...listAncestors(dirname(path))]
}

/** Follows symbolic links. A missing or inaccessible path is returned unchanged. */
export function resolveLinks(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return path
  }
}
