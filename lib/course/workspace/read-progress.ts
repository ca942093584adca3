import { existsSync, rmSync } from 'node:fs'
import { readIfExists, toDiskError } from './disk-error.ts'
import { readJournal } from './journal.ts'
import { applyEntries, emptyProgress, type ParsedProgress, type Progress, parseProgress } from './progress.ts'
import { backUpFile } from './user-files.ts'
import { statePath, type Workspace } from './workspace.ts'

/** `notice` tells the learner about a problem with the progress file. */
export type ProgressResult = { progress: Progress; notice?: string }

/**
 * Reads `progress.json` and replays newer journal entries, so the result is correct despite concurrent writers and
 * crashes. An unusable `progress.json` is backed up, and the whole journal is replayed.
 */
export function readProgress(workspace: Workspace): ProgressResult {
  const cached = readProgressFile(workspace)
  const notice = cached.kind === 'corrupt' ? quarantineProgressFile(workspace) : undefined
  const progress = peekProgress(workspace, cached)
  return notice === undefined ? { progress } : { progress, notice }
}

/** Like `readProgress`, but leaves an unusable file for a caller that can tell the learner about it. */
export function peekProgress(workspace: Workspace, cached = readProgressFile(workspace)): Progress {
  const base = cached.kind === 'valid' ? cached.progress : emptyProgress
  const { entries, end } = readJournal(workspace, base.counted)
  return applyEntries(base, entries, end)
}

export function progressFilePath(workspace: Workspace): string {
  return statePath(workspace, 'progress.json')
}

/** Reads `progress.json` without replaying the journal. */
export function readProgressFile(workspace: Workspace): ParsedProgress | { kind: 'missing' } {
  const bytes = readIfExists(progressFilePath(workspace))
  return bytes === undefined ? { kind: 'missing' } : parseProgress(bytes.toString())
}

/** Tries to move `progress.json` to a backup, and returns a notice for the learner. */
function quarantineProgressFile(workspace: Workspace): string {
  const path = progressFilePath(workspace)
  const notice = `${path} is corrupt, so your progress was rebuilt from your attempts.`
  try {
    const backup = backUpFile(path, 'corrupt')
    rmSync(path, { force: true })
    return `${notice} The file was moved to ${backup}.`
  } catch (error) {
    // Another process moved it first.
    if (!existsSync(path)) return `${notice} The file was moved to ${path}.corrupt-<n>.`
    if (toDiskError(error, path) === undefined) throw error
    return `${notice} The file couldn't be moved and is unchanged.`
  }
}
