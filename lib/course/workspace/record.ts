import { UserError } from '../../simulator/protocol/user-error.ts'
import { appendEntry, readJournal } from './journal.ts'
import type { GradingAttempt, HintSeen, JournalEntry, SolutionSeen } from './journal-entry.ts'
import { applyEntries, type Progress } from './progress.ts'
import { type ProgressResult, progressFilePath, readProgress, readProgressFile } from './read-progress.ts'
import type { Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Records a grading. When this returns it is on the disk; it throws a UserError when it could not be recorded. */
export function recordAttempt(workspace: Workspace, attempt: GradingAttempt): ProgressResult {
  return record(workspace, { kind: 'attempt', ...attempt })
}

export function recordHint(workspace: Workspace, hint: HintSeen): ProgressResult {
  return record(workspace, { kind: 'hint', ...hint })
}

export function recordSolution(workspace: Workspace, solution: SolutionSeen): ProgressResult {
  return record(workspace, { kind: 'solution', ...solution })
}

/** All recorded gradings of a task, oldest first. */
export function readAttempts(workspace: Workspace, task: string): GradingAttempt[] {
  return readJournal(workspace).entries.flatMap((entry) =>
    entry.kind === 'attempt' && entry.task === task ? [entry] : [],
  )
}

function record(workspace: Workspace, entry: JournalEntry): ProgressResult {
  // Read before the record grows: should it have been deleted, what progress.json counts is not in the new one.
  const { progress: before, notice } = readProgress(workspace)
  appendEntry(workspace, entry)
  const { entries, end } = readJournal(workspace, before.counted)
  const progress = applyEntries(before, entries, end)
  const notices = [notice, writeSummary(workspace, progress)].filter((sentence) => sentence !== undefined)
  return notices.length === 0 ? { progress } : { progress, notice: notices.join(' ') }
}

/** Returns a sentence when it could not: the entry is recorded all the same, so there is nothing to fail for. */
function writeSummary(workspace: Workspace, progress: Progress): string | undefined {
  switch (readProgressFile(workspace).kind) {
    case 'corrupt':
    case 'newer':
      // It could not be moved aside, and the learner has been told. It is not overwritten either.
      return undefined
    case 'valid':
    case 'missing':
      try {
        writeFileAtomic(workspace, progressFilePath(workspace), `${JSON.stringify(progress, null, 2)}\n`, {
          durable: true,
        })
        return undefined
      } catch (error) {
        if (error instanceof UserError) return recordedAllTheSame(error)
        throw error
      }
  }
}

/** Of something that went wrong once the record was written. */
function recordedAllTheSame({ message }: UserError): string {
  return `What you did is recorded, but not all that goes with it. ${message}`
}
