import { basename, dirname, resolve } from 'node:path'
import { findClosestMatches } from './closest-matches.ts'
import { allTasks, type Track } from './load.ts'
import type { Task } from './task.ts'

/** `suggestions` are the tasks whose names come closest, best first, at most three; often none. */
export type TaskLookup =
  | { kind: 'found'; task: Task }
  | { kind: 'unknown'; name: string; suggestions: Task[] }

/**
 * Finds the task that a person named: by number (`1.1`), slug (`basic-broadcast`), folder name
 * (`1-basic-broadcast`), or a path, relative to `cwd`, to its file in a workspace (`1-naive-broadcast/1-basic-broadcast.ts`)
 * or to its folder in `exercises/` or `solutions/`. The path need not exist: a deleted file is still a name.
 */
export function findTask(track: Track, name: string, { cwd }: { cwd: string }): TaskLookup {
  const asked = name.trim().toLowerCase()
  const tasks = allTasks(track)
  const task = findTaskByName(track, name) ?? tasks.find((task) => isPathOf(task, resolve(cwd, name)))
  if (task !== undefined) return { kind: 'found', task }
  return { kind: 'unknown', name, suggestions: suggestionsFor(tasks, asked) }
}

/** Matches only a number, slug or folder name. */
export function findTaskByName(track: Track, name: string): Task | undefined {
  return allTasks(track).find((task) => namesOf(task).includes(name.trim().toLowerCase()))
}

function namesOf(task: Task): string[] {
  return [task.number, task.slug, basename(task.folder)]
}

function isPathOf(task: Task, path: string): boolean {
  const stem = basename(path).replace(/\.[cm]?[jt]s$/, '')
  return stem === basename(task.folder) && basename(dirname(path)) === basename(dirname(task.folder))
}

function suggestionsFor(tasks: Task[], asked: string): Task[] {
  const stem = basename(asked.replaceAll('\\', '/')).replace(/\.[cm]?[jt]s$/, '')
  return findClosestMatches(stem, tasks, namesOf)
}
