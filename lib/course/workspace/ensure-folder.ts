import { mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { getErrorCode } from './disk-error.ts'
import { isFolder } from './find.ts'

/** Replaces recursive `mkdirSync`, which misreports a read-only disk as ENOENT on Node 20. */
export function ensureFolder(path: string): void {
  try {
    mkdirSync(path)
  } catch (error) {
    if (isFolder(path)) return
    if (getErrorCode(error) !== 'ENOENT' || dirname(path) === path) throw error
    ensureFolder(dirname(path))
    ensureFolder(path)
  }
}
