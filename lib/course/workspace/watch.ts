import { once } from 'node:events'
import { statSync } from 'node:fs'
import { getLanguage } from '../../common/language.ts'
import { allTasks, loadTrack } from '../track/load.ts'
import type { Task } from '../track/task.ts'
import { findProgramFile, isEdited, listProgramFiles } from './current-program.ts'
import { ignoreDiskError } from './disk-error.ts'
import { journalPath } from './journal.ts'
import { listProgramSources } from './program-sources.ts'
import type { Workspace } from './workspace.ts'

/*
 * We always poll. A program has only a few files, so polling is cheap. File events, in contrast, stop when a folder is
 * replaced, and never arrive on some network drives, container mounts and WSL paths, with no error to fall back on.
 */
const pollMs = 25
const slowPollMs = 400

/**
 * Calls `onChange` when a file, or any file that it imports, is modified, replaced, deleted or created. Returns a
 * function that stops watching. While `isUrgent` is false, it polls slowly enough to watch a whole workspace.
 */
export function startWatching(file: string, onChange: () => void, isUrgent = () => true): () => void {
  // Only an edit can add an import, but a Go package includes any new file in its folder.
  return pollFiles(() => listProgramSources(file), getLanguage(file) === 'go', onChange, isUrgent)
}

/** Like `startWatching`, for whichever program is the task's current one. `onOtherSave` gets the others' edits. */
export function watchTask(
  workspace: Workspace,
  task: Task,
  onChange: () => void,
  onOtherSave: (file: string) => void,
  isUrgent = () => true,
): () => void {
  let current: string | undefined
  let stops: (() => void)[] = []
  function follow(): void {
    const file = findProgramFile(workspace, task)
    if (file === current) return
    current = file
    for (const stop of stops) stop()
    stops = listProgramFiles(workspace, task).map((path) => {
      const onSave = () => handleSave(path)
      return path === file
        ? startWatching(path, onSave, isUrgent)
        : pollFiles(() => [path], false, onSave, isUrgent)
    })
  }
  function handleSave(file: string): void {
    // Choosing a language writes every task's stub, which isn't an edit.
    if (file !== current && !isEdited(file, task)) return
    const previous = current
    follow()
    if (file === previous || file === current) onChange()
    // A Go file that's kept elsewhere may be another task's program.
    else if (allTasks(loadTrack()).every((it) => findProgramFile(workspace, it) !== file)) onOtherSave(file)
  }
  follow()
  const stopJournal = pollFiles(() => [journalPath(workspace)], false, follow, isUrgent)
  return () => {
    for (const stop of [...stops, stopJournal]) stop()
  }
}

/** `listPaths` is called again after each change or, if `isListVolatile`, before each poll. */
function pollFiles(
  listPaths: () => string[],
  isListVolatile: boolean,
  onChange: () => void,
  isUrgent: () => boolean,
): () => void {
  let sources = listPaths()
  const takeSnapshot = () => sources.map(getFingerprint).join('')
  let snapshot = takeSnapshot()
  let isPending = false
  let timer = setTimeout(poll, pollMs)
  function poll(): void {
    if (isPending || isListVolatile) sources = listPaths()
    const previous = snapshot
    snapshot = takeSnapshot()
    // Editors often save in several writes, so wait until the files stay the same for one interval.
    const hasSettled = isPending && snapshot === previous
    isPending = snapshot !== previous
    timer = setTimeout(poll, isPending || isUrgent() ? pollMs : slowPollMs)
    if (hasSettled) onChange()
  }
  return () => clearTimeout(timer)
}

/** Empty unless `path` is a file. `ctimeMs` catches permission changes, and tools that preserve `mtimeMs`. */
function getFingerprint(path: string): string {
  const stats = ignoreDiskError(() => statSync(path, { throwIfNoEntry: false }))
  return stats?.isFile() ? `${path} ${stats.mtimeMs} ${stats.ctimeMs} ${stats.size}\n` : ''
}

/**
 * Yields at once, then after each change, until `signal` aborts. Changes made while the consumer is busy are coalesced.
 * Each signal that it yields aborts at the next change.
 */
export async function* watchChanges(
  watch: (onChange: () => void) => () => void,
  signal: AbortSignal,
): AsyncGenerator<AbortSignal> {
  let change = new AbortController()
  const stop = watch(() => change.abort())
  const aborted = once(signal, 'abort')
  try {
    while (!signal.aborted) {
      change = new AbortController()
      const changed = once(change.signal, 'abort')
      yield change.signal
      await Promise.race([changed, aborted])
    }
  } finally {
    stop()
  }
}
