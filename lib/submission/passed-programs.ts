// Keeps the last program that passed each task in each language, in `.workbench/passed/`. Only another pass replaces it.

import { existsSync } from 'node:fs'
import { getLanguage, type Language } from '../common/language.ts'
import { UserError } from '../common/user-error.ts'
import { readVersionedFile } from '../course/workspace/versioned-file.ts'
import { statePath, type Workspace } from '../course/workspace/workspace.ts'
import { writeFileAtomic } from '../course/workspace/write-file-atomic.ts'
import type { SourceFile } from './program-snapshot.ts'

const format = 1

export function getPassedPath(workspace: Workspace, task: string, language: Language = 'ts'): string {
  return statePath(workspace, 'passed', language === 'ts' ? `${task}.json` : `${task}.${language}.json`)
}

/** All of the program's files go in one, so that they're replaced together. Throws a UserError on failure. */
export function keepPassedProgram(workspace: Workspace, task: string, files: SourceFile[]): void {
  const path = getPassedPath(workspace, task, getLanguage(files[0]?.path ?? ''))
  readVersionedFile(path, format)
  // A pass in the background must not change what Git sees.
  const ignoreFile = statePath(workspace, 'passed', '.gitignore')
  if (!existsSync(ignoreFile)) writeFileAtomic(workspace, ignoreFile, '*\n', { durable: true })
  writeFileAtomic(workspace, path, JSON.stringify({ format, files }), { durable: true })
}

/** Returns no files if no program is kept. Throws a UserError if the copy is damaged or its format is newer. */
export function loadPassedProgram(workspace: Workspace, task: string, language: Language): SourceFile[] {
  const path = getPassedPath(workspace, task, language)
  if (!existsSync(path)) return []
  const files = readVersionedFile(path, format)?.files
  const isSource = (file: Partial<SourceFile> | null) =>
    typeof file?.path === 'string' && typeof file.text === 'string'
  if (Array.isArray(files) && files.every(isSource)) return files
  throw new UserError(
    'damaged-program',
    `${path} is damaged. The next program that passes ${task} will replace it.`,
  )
}
