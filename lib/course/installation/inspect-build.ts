import { existsSync, readFileSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'

/** A file that dist/ was compiled from, as bin/build/source-digest.mjs records it. */
export type SourceStamp = [file: string, mtimeMs: number, sha256: string]

/** An installed package has no sources, so its build can't be stale. */
export const isClone = (root: string) => existsSync(join(root, 'lib'))

/** Returns undefined unless a build has finished. */
export function readSourceStamps(root: string): SourceStamp[] | undefined {
  try {
    return JSON.parse(readFileSync(join(root, 'dist', 'source-stamps.json'), 'utf8'))
  } catch {
    return undefined
  }
}

/** Every command waits for this, so it reads only a file with a new mtime. */
export function hasChanged(root: string, [file, mtimeMs, sha256]: SourceStamp): boolean {
  const path = `${root}/${file}`
  try {
    if (statSync(path).mtimeMs === mtimeMs) return false
    return process.getBuiltinModule('node:crypto').hash('sha256', readFileSync(path)) !== sha256
  } catch {
    return true
  }
}

/** esbuild is the only package that isn't bundled. */
export function hasPackages(root: string): boolean {
  const folders = createRequire(join(root, 'package.json')).resolve.paths('esbuild') ?? []
  return folders.some((folder) => existsSync(join(folder, 'esbuild')))
}
