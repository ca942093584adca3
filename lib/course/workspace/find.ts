import { statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { stateFolderName, type Workspace } from './workspace.ts'

/** Finds the nearest folder at or above `from` that contains `.workbench/`. */
export function findWorkspace(from: string): Workspace | undefined {
  for (let folder = resolve(from); ; folder = dirname(folder)) {
    if (isFolder(join(folder, stateFolderName))) return { folder }
    if (folder === dirname(folder)) return undefined
  }
}

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch {
    // Treat an inaccessible path as missing.
    return false
  }
}
