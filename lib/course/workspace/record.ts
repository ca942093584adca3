import { UserError } from '../../simulator/protocol/user-error.ts'
import { appendEntry, readJournal } from './journal.ts'
import type { GradingAttempt, HintSeen, JournalEntry, SolutionSeen } from './journal-entry.ts'
import { applyEntries, type Progress } from './progress.ts'
import { type ProgressResult, progressFilePath, readProgress, readProgressFile } from './read-progress.ts'
import type { Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Durably records an attempt, or throws a UserError. */
export function recordAttempt(workspace: Workspace, attempt: GradingAttempt): ProgressResult {
  return record(workspace, { kind: 'attempt', ...attempt })
}

export function recordHint(workspace: Workspace, hint: HintSeen): ProgressResult {
  return record(workspace, { kind: 'hint', ...hint })
}

export function recordSolution(workspace: Workspace, solution: SolutionSeen): ProgressResult {
  return record(workspace, { kind: 'solution', ...solution })
}

/** Returns a task's attempts, oldest first. */
export function readAttempts(workspace: Workspace, task: string): GradingAttempt[] {
  return readJournal(workspace).entries.flatMap((entry) =>
    entry.kind === 'attempt' && entry.task === task ? [entry] : [],
  )
}

function record(workspace: Workspace, entry: JournalEntry): ProgressResult {
  // Read before appending: if the journal was deleted, this resets the stale offset in progress.json.
  const { progress: before, notice } = readProgress(workspace)
  appendEntry(workspace, entry)
  const { entries, end } = readJournal(workspace, before.counted)
  const progress = applyEntries(before, entries, end)
  const notices = [notice, writeProgressFile(workspace, progress)].filter((text) => text !== undefined)
  return notices.length === 0 ? { progress } : { progress, notice: notices.join(' ') }
}

/** Returns a notice on failure instead of throwing, since the journal already has the entry. */
function writeProgressFile(workspace: Workspace, progress: Progress): string | undefined {
  // The file couldn't be backed up, so don't overwrite it. readProgress already reported this.
  if (readProgressFile(workspace).kind === 'corrupt') return undefined
  const text = `${JSON.stringify(progress, null, 2)}\n`
  try {
    writeFileAtomic(workspace, progressFilePath(workspace), text, { durable: true })
    return undefined
  } catch (error) {
    if (error instanceof UserError) return `Your progress was saved, but its cache wasn't. ${error.message}`
    throw error
  }
}
