import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { Task } from './task.ts'

/** The folder with a task's model solution, its variants and its mistakes, which mirrors the task's own. */
export function solutionsFolder({ folder }: Pick<Task, 'folder'>): string {
  const subtrack = path.dirname(folder)
  const root = path.dirname(path.dirname(subtrack))
  return path.join(root, 'solutions', path.basename(subtrack), path.basename(folder))
}

export function solutionFile(task: Task): string {
  return path.join(solutionsFolder(task), 'solution.ts')
}

/** The programs in a folder of a task's solutions, as absolute paths; none where there is no such folder. */
export function listPrograms(task: Task, folder: 'variants' | 'mistakes'): string[] {
  const place = path.join(solutionsFolder(task), folder)
  if (!existsSync(place)) return []
  const files = readdirSync(place).filter((file) => /\.[jt]s$/.test(file))
  return files.sort().map((file) => path.join(place, file))
}
