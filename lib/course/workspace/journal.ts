import { closeSync, fstatSync, fsyncSync, openSync, readSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import { createDiskFullError, readIfExists, withDiskErrors } from './disk-error.ts'
import { type JournalEntry, parseEntry } from './journal-entry.ts'
import { ensureFolder } from './paths.ts'
import { assertWorkspaceExists, statePath, type Workspace } from './workspace.ts'

/*
 * The journal, `attempts.jsonl`, is an append-only log of the learner's activity; `progress.json` is a cache derived
 * from it. Concurrent writers need no lock, because each line is a single atomic write in append mode.
 */

/** Flushes the entry to disk before returning. */
export function appendEntry(workspace: Workspace, entry: JournalEntry): void {
  const path = journalPath(workspace)
  withDiskErrors(path, () => {
    assertWorkspaceExists(workspace)
    ensureFolder(dirname(path))
    const file = openSync(path, 'a+')
    try {
      const line = Buffer.from(`${endsMidLine(file) ? '\n' : ''}${JSON.stringify(entry)}\n`)
      if (writeSync(file, line) < line.length) throw createDiskFullError(path)
      fsyncSync(file)
    } finally {
      closeSync(file)
    }
  })
}

/**
 * Reads entries from byte offset `start`; `end` is the offset after the last complete line. Skips torn and unknown
 * lines. A file shorter than `start` must have been replaced, so it's read from the beginning.
 */
export function readJournal(workspace: Workspace, start = 0): { entries: JournalEntry[]; end: number } {
  const bytes = readIfExists(journalPath(workspace)) ?? Buffer.alloc(0)
  const from = start <= bytes.length ? start : 0
  const end = Math.max(from, bytes.lastIndexOf('\n') + 1)
  const lines = bytes.toString('utf8', from, end).split('\n')
  return { entries: lines.map(parseEntry).filter((entry) => entry !== undefined), end }
}

export function journalPath(workspace: Workspace): string {
  return statePath(workspace, 'attempts.jsonl')
}

/** Detects a torn write, after which the next entry must start on a new line. */
function endsMidLine(file: number): boolean {
  const { size } = fstatSync(file)
  if (size === 0) return false
  const last = Buffer.alloc(1)
  readSync(file, last, 0, 1, size - 1)
  return last.toString() !== '\n'
}
