import { basename, dirname, resolve } from 'node:path'
import { findClosestMatches } from './closest-matches.ts'
import { getGoFolderName } from './languages.ts'
import { allTasks, type Track } from './load.ts'
import type { Task } from './task.ts'

/**
 * Finds a task by number (`1.1`), slug (`basic-broadcast`), folder name (`1-basic-broadcast`), or the path of its
 * workspace file or its folder in `exercises/` or `solutions/`. The path doesn't have to exist.
 */
export function findTask(track: Track, name: string, cwd: string): Task | undefined {
  return findTaskByName(track, name) ?? allTasks(track).find((task) => isPathOf(task, resolve(cwd, name)))
}

/** Matches only a number, slug or folder name. */
export function findTaskByName(track: Track, name: string): Task | undefined {
  return allTasks(track).find((task) => getNames(task).includes(name.trim().toLowerCase()))
}

/** Returns the tasks of the part whose number or folder is `name`, or none if there's no such part. */
export function findPart(track: Track, name: string, cwd: string): Task[] {
  const folderName = basename(resolve(cwd, name))
  return allTasks(track).filter(
    ({ subtrack, folder }) => String(subtrack.number) === name || basename(dirname(folder)) === folderName,
  )
}

function getNames(task: Task): string[] {
  return [task.number, task.slug, basename(task.folder)]
}

/** Whether the path ends like that of the task's file in a workspace. */
export function isPathOf(task: Task, path: string): boolean {
  if (basename(path.replace(/[\\/]main\.go$/, '')) === getGoFolderName(task)) return true
  const stem = basename(path).replace(/\.[cm]?[jt]s$/i, '')
  return stem === basename(task.folder) && basename(dirname(path)) === basename(dirname(task.folder))
}

export function suggestTasks(track: Track, name: string): Task[] {
  const stem = basename(name.trim().toLowerCase().replaceAll('\\', '/')).replace(/\.[cm]?[jt]s$/i, '')
  return findClosestMatches(stem, allTasks(track), getNames)
}
