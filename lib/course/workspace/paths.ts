import { existsSync, lstatSync, mkdirSync, realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { ignoreDiskError } from './disk-error.ts'

/** Returns an absolute path followed by each of its parents, nearest first. */
export function listAncestors(path: string): string[] {
  return dirname(path) === path ? [path] : [path, ...listAncestors(dirname(path))]
}

/** Whether `path` is `folder`, or is below it. */
export function isInside(path: string, folder: string): boolean {
  return listAncestors(path).includes(folder)
}

/** Follows symbolic links. A missing or inaccessible path is returned unchanged. */
export function resolveLinks(path: string): string {
  return ignoreDiskError(() => realpathSync(path)) ?? path
}

/** An inaccessible path counts as missing. */
export function isFolder(path: string): boolean {
  return ignoreDiskError(() => statSync(path).isDirectory()) ?? false
}

export function isRealFolder(path: string): boolean {
  return ignoreDiskError(() => lstatSync(path).isDirectory()) ?? false
}

export function isLink(path: string): boolean {
  return ignoreDiskError(() => lstatSync(path).isSymbolicLink()) ?? false
}

/** Returns `path` or one of its parents, if that is a symbolic link whose target is missing. */
export function findBrokenLink(path: string): string | undefined {
  return listAncestors(path).find((ancestor) => !existsSync(ancestor) && isLink(ancestor))
}

export function ensureFolder(path: string): void {
  mkdirSync(path, { recursive: true })
}
