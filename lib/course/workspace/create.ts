import { existsSync, lstatSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { getLanguage, type Language, languages } from '../../common/language.ts'
import { maxSourceBytes } from '../../common/source-size.ts'
import { ignoreUserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import { getDeclarationsPath, readExerciseFile } from '../track/root.ts'
import { isOutdatedStub, readStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { findProgramFile } from './current-program.ts'
import { ignoreDiskError, withDiskErrors } from './disk-error.ts'
import { mayBeTracked } from './git.ts'
import { hasGoModule, listGoModuleFiles } from './go-module.ts'
import { ensureFolder, findBrokenLink, isLink } from './paths.ts'
import { nodeCryptoTypes, workspaceFiles } from './templates.ts'
import { markerPath, statePath, taskFilePath, type Workspace, workspaceFormat } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Creates `folder` if needed and adds a stub for every task. Existing files are preserved. */
export function createWorkspace(folder: string, track: Track): Workspace {
  const workspace = { folder: resolve(folder) }
  withDiskErrors(workspace.folder, () => ensureFolder(statePath(workspace)))
  ensureWorkspace(workspace, track)
  return workspace
}

/**
 * Updates the type declarations and adds missing files, such as stubs for new tasks. Never overwrites the learner's
 * files. Returns the added paths.
 */
export function ensureWorkspace(workspace: Workspace, track: Track): string[] {
  if (!workspace.isShared) markWorkspace(workspace)
  refreshTypes(workspace)
  return addMissingFiles(workspace, listFiles(workspace, track))
}

/** Adds every task's stub in `language`, and the files that they need to build. */
export function addStubs(workspace: Workspace, track: Track, language: Language): void {
  addMissingFiles(workspace, listStubFiles(workspace, track, language))
  tryRefreshTypes(workspace)
}

type TemplateFile = { path: string; text(): string }

function addMissingFiles(workspace: Workspace, files: TemplateFile[]): string[] {
  const missing = files.filter(({ path }) => !existsSync(path) && !findBrokenLink(path))
  for (const { path, text } of missing) writeFileAtomic(workspace, path, text(), { durable: false })
  return missing.map(({ path }) => path)
}

/** The links that `ensureWorkspace` leaves alone. A missing target may only be on a drive that isn't mounted. */
export function listBrokenLinks(workspace: Workspace, track: Track): string[] {
  return [...new Set(listFiles(workspace, track).flatMap(({ path }) => findBrokenLink(path) ?? []))]
}

function listFiles(workspace: Workspace, track: Track): TemplateFile[] {
  const usesGo = (task: Task) => findProgramFile(workspace, task) === taskFilePath(workspace, task, 'go')
  // A learner who deleted the whole Go module doesn't want it back.
  const isInUse = (language: Language) =>
    language === 'ts' || (hasGoModule(workspace) && allTasks(track).some(usesGo))
  return [
    ...Object.entries(workspace.isShared ? {} : workspaceFiles).map(([file, text]) => ({
      path: join(workspace.folder, file),
      text: () => text,
    })),
    ...languages.filter(isInUse).flatMap((language) => listStubFiles(workspace, track, language)),
  ]
}

function listStubFiles(workspace: Workspace, track: Track, language: Language): TemplateFile[] {
  return [
    ...Object.entries(language === 'go' ? listGoModuleFiles(workspace.folder) : {}).map(([file, text]) => ({
      path: join(workspace.folder, file),
      text,
    })),
    ...allTasks(track).map((task) => ({
      path: taskFilePath(workspace, task, language),
      text: () => readStub(task, language),
    })),
  ]
}

/** Whether the task's current program is an untouched stub that differs from the current stub. */
export function hasOutdatedStub(workspace: Workspace, task: Task): boolean {
  const path = findProgramFile(workspace, task)
  const isOutdated = (): boolean => {
    const stats = lstatSync(path)
    return stats.isFile() && stats.size <= maxSourceBytes && isOutdatedStub(readFileSync(path, 'utf8'), task)
  }
  return ignoreDiskError(isOutdated) ?? false
}

/**
 * Replaces outdated stubs with the current ones, and returns their paths. A stub that Git tracks stays, because the change
 * would conflict with a solution from another machine.
 */
export function updateStubs(workspace: Workspace, track: Track): string[] {
  const updated: string[] = []
  for (const task of allTasks(track)) {
    const path = findProgramFile(workspace, task)
    // An old stub still works, so a file that we can't read or replace stays as it is.
    ignoreDiskError(() => {
      if (!hasOutdatedStub(workspace, task) || mayBeTracked(workspace, path)) return
      writeFileAtomic(workspace, path, readStub(task, getLanguage(path)), { durable: false })
      updated.push(path)
    })
  }
  return updated
}

/** A workspace is also recognized by its type declarations, so a read-only one can do without the marker. */
function markWorkspace(workspace: Workspace): void {
  const text = `This file marks the parent folder as a Gossip Workbench workspace.\nformat: ${workspaceFormat}\n`
  ignoreDiskError(() => writeFileSync(markerPath(workspace), text, { flag: 'wx' }))
}

function refreshTypes(workspace: Workspace): void {
  writeDeclarations(workspace, 'gossip-workbench.d.ts', readFileSync(getDeclarationsPath(), 'utf8'))
  writeDeclarations(workspace, 'node-crypto.d.ts', nodeCryptoTypes)
  // Every stub points to its language's page.
  for (const page of ['node-api.md', ...(hasGoModule(workspace) ? ['go-api.md'] : [])])
    writeDeclarations(workspace, page, readExerciseFile(page))
}

function writeDeclarations(workspace: Workspace, name: string, text: string): void {
  const path = statePath(workspace, 'types', name)
  if (isLink(path) || findBrokenLink(path)) return
  if (withDiskErrors(path, () => existsSync(path) && readFileSync(path, 'utf8') === text)) return
  writeFileAtomic(workspace, path, text, { durable: false })
}

/** Updates the type declarations and their guide. Grading doesn't need them, so a failed write is ignored. */
export function tryRefreshTypes(workspace: Workspace): void {
  ignoreUserError(() => refreshTypes(workspace))
}
