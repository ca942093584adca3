import { existsSync, readFileSync, rmSync } from 'node:fs'
import { backUpFile } from './back-up-file.ts'
import { getErrorCode, toDiskError, withDiskErrors } from './disk-error.ts'
import { readJournal } from './journal.ts'
import { applyEntries, emptyProgress, type ParsedProgress, type Progress, parseProgress } from './progress.ts'
import { statePath, type Workspace } from './workspace.ts'

/** `notice` is a sentence for the learner about something that was put right, or could not be. */
export type ProgressResult = { progress: Progress; notice?: string }

/**
 * How far the learner has come. Takes `progress.json` as far as it counts and adds what the record has beyond it,
 * so it is right also when another process is writing, or was killed between the two. A `progress.json` that
 * cannot be read is moved aside, never thrown away, and everything is counted anew.
 */
export function readProgress(workspace: Workspace): ProgressResult {
  const summary = readProgressFile(workspace)
  const { base, notice } = baseOf(workspace, summary)
  const { entries, end } = readJournal(workspace, base.counted)
  const progress = applyEntries(base, entries, end)
  return notice === undefined ? { progress } : { progress, notice }
}

export function progressFilePath(workspace: Workspace): string {
  return statePath(workspace, 'progress.json')
}

/** What `progress.json` says by itself. */
export function readProgressFile(workspace: Workspace): ParsedProgress | { kind: 'missing' } {
  const path = progressFilePath(workspace)
  return withDiskErrors(path, () => {
    try {
      return parseProgress(readFileSync(path, 'utf8'))
    } catch (error) {
      if (getErrorCode(error) === 'ENOENT') return { kind: 'missing' }
      throw error
    }
  })
}

function baseOf(
  workspace: Workspace,
  summary: ReturnType<typeof readProgressFile>,
): { base: Progress; notice?: string } {
  switch (summary.kind) {
    case 'valid':
      return { base: summary.progress }
    case 'missing':
      return { base: emptyProgress }
    case 'corrupt':
    case 'newer':
      return { base: emptyProgress, notice: setAside(workspace, summary.kind) }
  }
}

/** Moves `progress.json` out of the way and says so. Where even that is forbidden, reading goes on without it. */
function setAside(workspace: Workspace, why: 'corrupt' | 'newer'): string {
  const path = progressFilePath(workspace)
  try {
    const copy = backUpFile(path, 'corrupt')
    rmSync(path, { force: true })
    return movedAside(path, copy, why)
  } catch (error) {
    // Another process was faster: it has the copy and tells the learner.
    if (!existsSync(path)) return movedAside(path, `${path}.corrupt-…`, why)
    if (toDiskError(error, path) === undefined) throw error
    return leftThere(path, why)
  }
}

const reasons = { corrupt: 'is damaged', newer: 'was written by a newer version of the workbench' }

const movedAside = (path: string, copy: string, why: keyof typeof reasons) =>
  `${path} ${reasons[why]}, so it was kept as ${copy} and your progress was counted again from your attempts.`
const leftThere = (path: string, why: keyof typeof reasons) =>
  `${path} ${reasons[why]} and could not be moved aside, so it is left as it is; your progress is counted from your attempts.`
