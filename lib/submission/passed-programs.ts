// Keeps the last program that passed each task in each language, in `.workbench/passed/`. Only another pass replaces it.

import { existsSync } from 'node:fs'
import type { z } from 'zod'
import { ignoreUserError, UserError } from '../common/user-error.ts'
import { getLanguage, type Language } from '../course/track/languages.ts'
import { listRunIds, readRun } from '../course/workspace/runs.ts'
import { readVersionedFile } from '../course/workspace/versioned-file.ts'
import { getResultKey, statePath, type Workspace } from '../course/workspace/workspace.ts'
import { writeFileAtomic } from '../course/workspace/write-file-atomic.ts'
import { listMappedSources, type SourceFile } from './program-snapshot.ts'
import type { savedResultSchema } from './saved-run-schemas.ts'

const format = 1

function getPath(workspace: Workspace, task: string, language: Language = 'ts'): string {
  return statePath(workspace, 'passed', language === 'ts' ? `${task}.json` : `${task}.${language}.json`)
}

/** All of the program's files go in one, so that they're replaced together. Throws a UserError on failure. */
export function keepPassedProgram(workspace: Workspace, task: string, files: SourceFile[]): void {
  const path = getPath(workspace, task, getLanguage(files[0]?.path ?? ''))
  readVersionedFile(path, format)
  // A pass in the background must not change what Git sees.
  const ignoreFile = statePath(workspace, 'passed', '.gitignore')
  if (!existsSync(ignoreFile)) writeFileAtomic(workspace, ignoreFile, '*\n', { durable: true })
  writeFileAtomic(workspace, path, JSON.stringify({ format, files }), { durable: true })
}

/** Returns no files if no program is kept. Throws a UserError if the copy is damaged or its format is newer. */
export function loadPassedProgram(workspace: Workspace, task: string, language: Language): SourceFile[] {
  const path = getPath(workspace, task, language)
  if (!existsSync(path)) return language === 'ts' ? readSavedPass(workspace, task) : []
  const files = readVersionedFile(path, format)?.files
  const isSource = (file: Partial<SourceFile> | null) =>
    typeof file?.path === 'string' && typeof file.text === 'string'
  if (Array.isArray(files) && files.every(isSource)) return files
  throw new UserError(
    'damaged-program',
    `${path} is damaged. The next program that passes ${task} will replace it.`,
  )
}

/**
 * A saved result may hold the only copy of a passing program. Saving any run can replace or prune that result, so call
 * this first. Throws a UserError if a copy can't be written.
 */
export function keepSavedPasses(workspace: Workspace): void {
  for (const id of listRunIds(workspace)) {
    const [task = ''] = id.split('-')
    if (id !== getResultKey(task) || existsSync(getPath(workspace, task))) continue
    const files = ignoreUserError(() => readSavedPass(workspace, task)) ?? []
    if (files.length > 0) keepPassedProgram(workspace, task, files)
  }
}

/** Relies on the checksum instead of the result's schema, because zod is slow to load. */
function readSavedPass(workspace: Workspace, task: string): SourceFile[] {
  const { report, run } = (readRun(workspace, getResultKey(task)) ?? {}) as Partial<
    z.infer<typeof savedResultSchema>
  >
  const isPass = report?.task === task && report.verdict === 'passed' && !report.isStub
  return isPass && run?.build ? listMappedSources(report.file, run.build.sourceMap) : []
}
