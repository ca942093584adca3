// What a workspace's files name outside it. Moving the workspace changes what a relative path leads to.
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { isRelativeImport, listImportPaths } from './import-paths.ts'
import { linkName } from './link-package.ts'
import { isInside } from './paths.ts'
import { listImportCandidates } from './program-sources.ts'
import { stateFolderName } from './workspace.ts'

/** Both are real paths. */
export type Move = { from: string; to: string }

export type Reference = { file: string; target: string }

/** Finds an import, a Go module or a Git repository that the workspace would no longer reach after the move. */
export function findLostReference(move: Move): Reference | undefined {
  for (const file of listEntries(move.from, ['node_modules', stateFolderName]).files) {
    const target = listReferences(file).find((name) => {
      const before = listImportCandidates(name, dirname(file)).find(existsSync)
      if (before === undefined || isAbsolute(name)) return false
      return !listImportCandidates(name, applyMove(move, dirname(file))).includes(applyMove(move, before))
    })
    if (target !== undefined) return { file, target }
  }
  return undefined
}

/** The symbolic links that need another target, with one that works both before and after the move. */
export function listLinksToRetarget(move: Move): Reference[] {
  return listEntries(move.from, []).links.flatMap((file) => {
    const text = readlinkSync(file)
    const target = resolve(dirname(file), text)
    if (resolve(applyMove(move, dirname(file)), text) === applyMove(move, target)) return []
    return [{ file, target: isInside(target, move.from) ? relative(dirname(file), target) || '.' : target }]
  })
}

function applyMove({ from, to }: Move, path: string): string {
  return isInside(path, from) ? join(to, relative(from, path)) : path
}

/** Every command links these two packages into the workspace again. */
const linkedPackages = [linkName, 'vitest']

function listReferences(file: string): string[] {
  if (/\.[cm]?[jt]sx?$/i.test(file))
    return listImportPaths(readFileSync(file, 'utf8')).filter(
      (name) => !isBuiltin(name) && !linkedPackages.includes(name.replace(/\/.*/, '')),
    )
  if (!['go.mod', 'go.work', '.git'].includes(basename(file))) return []
  return readFileSync(file, 'utf8')
    .split(/[\s"]+/)
    .filter(isRelativeImport)
}

function listEntries(folder: string, skipped: string[]): { files: string[]; links: string[] } {
  const folders = [folder]
  const files: string[] = []
  const links: string[] = []
  for (const parent of folders)
    for (const entry of readdirSync(parent, { withFileTypes: true })) {
      const path = join(parent, entry.name)
      if (entry.isSymbolicLink()) links.push(path)
      else if (entry.isFile()) files.push(path)
      else if (entry.isDirectory() && !skipped.includes(entry.name)) folders.push(path)
    }
  return { files, links }
}
