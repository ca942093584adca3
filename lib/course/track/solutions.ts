import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { Task } from './task.ts'

/** `solutions/` mirrors the folder structure of `exercises/`. */
export function solutionsFolder({ folder }: Pick<Task, 'folder'>): string {
  const subtrack = path.dirname(folder)
  const root = path.dirname(path.dirname(subtrack))
  return path.join(root, 'solutions', path.basename(subtrack), path.basename(folder))
}

export function solutionFile(task: Task): string {
  return path.join(solutionsFolder(task), 'solution.ts')
}

/** Returns sorted absolute paths. */
export function listPrograms(task: Task, kind: 'variants' | 'mistakes' | 'shortcuts'): string[] {
  const folder = path.join(solutionsFolder(task), kind)
  if (!existsSync(folder)) return []
  const files = readdirSync(folder).filter((file) => /\.[jt]s$/.test(file))
  return files.sort().map((file) => path.join(folder, file))
}
