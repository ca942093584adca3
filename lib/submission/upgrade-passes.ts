// Releases up to 3.2.3 had no `.workbench/passed/`. The programs that passed in them are in their saved results.

import { existsSync } from 'node:fs'
import { basename } from 'node:path'
import type { z } from 'zod'
import { ignoreUserError } from '../common/user-error.ts'
import { listRunIds, readRun } from '../course/workspace/runs.ts'
import { getResultKey, type Workspace } from '../course/workspace/workspace.ts'
import type { ScriptBundle } from '../runtime/program/bundle.ts'
import { getPassedPath, keepPassedProgram } from './passed-programs.ts'
import { isInPackage, type SourceFile } from './program-snapshot.ts'
import type { savedResultSchema } from './saved-run-schemas.ts'

/**
 * A saved result may hold the only copy of a passing program. Saving any run can replace or prune that result, so call
 * this first. Throws a UserError if a copy can't be written.
 */
export function keepSavedPasses(workspace: Workspace): void {
  for (const id of listRunIds(workspace)) {
    const [task = ''] = id.split('-')
    if (id !== getResultKey(task) || existsSync(getPassedPath(workspace, task))) continue
    const files = ignoreUserError(() => readSavedPass(workspace, task)) ?? []
    if (files.length > 0) keepPassedProgram(workspace, task, files)
  }
}

/** Relies on the checksum instead of the result's schema, because zod is slow to load. */
export function readSavedPass(workspace: Workspace, task: string): SourceFile[] {
  const { report, run } = (readRun(workspace, getResultKey(task)) ?? {}) as Partial<
    z.infer<typeof savedResultSchema>
  >
  const isPass = report?.task === task && report.verdict === 'passed' && !report.isStub
  return isPass && run?.build ? listMappedSources(report.file, run.build.sourceMap) : []
}

/** The learner's files in a source map, which lacks Go files and files that have only types. */
function listMappedSources(
  file: string,
  { sources, sourcesContent }: ScriptBundle['sourceMap'],
): SourceFile[] {
  const isGenerated = ({ path, text }: SourceFile) =>
    /^([\w-]+:|<)/.test(path) || text.endsWith('__exported(program)')
  const isMain = ({ path }: SourceFile) => Number(path === basename(file))
  return sources
    .map((path, index) => ({ path, text: sourcesContent[index] ?? '' }))
    .filter((source) => !isGenerated(source) && !isInPackage(source.path))
    .sort((a, b) => isMain(b) - isMain(a))
}
