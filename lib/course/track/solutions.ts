import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { Language } from '../../common/language.ts'
import { readCourseFile } from '../installation/build-guard.ts'
import type { Task } from './task.ts'

/** `solutions/` mirrors the folder structure of `exercises/`. */
export function solutionsFolder({ folder }: Pick<Task, 'folder'>): string {
  const subtrack = path.dirname(folder)
  const root = path.dirname(path.dirname(subtrack))
  return path.join(root, 'solutions', path.basename(subtrack), path.basename(folder))
}

export function solutionFile(task: Task, language: Language = 'ts'): string {
  return path.join(solutionsFolder(task), `solution.${language}`)
}

/** Our program that earns every star: `variants/stars.ts`, or the solution if the stars need no other design. */
export function starsFile(task: Task): string {
  const file = path.join(solutionsFolder(task), 'variants', 'stars.ts')
  return existsSync(file) ? file : solutionFile(task)
}

/** Returns sorted absolute paths. */
export function listPrograms(task: Task, kind: 'variants' | 'mistakes' | 'shortcuts'): string[] {
  const folder = path.join(solutionsFolder(task), kind)
  if (!existsSync(folder)) return []
  const files = readdirSync(folder).filter((file) => /\.[jt]s$/.test(file))
  return files.sort().map((file) => path.join(folder, file))
}

/** A correct program that a learner can read. */
export type SolutionDesign = { name: string; file: string; summary: string; source: string }

/** With the longest name beside it, a summary fits in one row of 80 columns. */
export const maxSummaryLength = 54

/**
 * The solution in `language`, then its variants, starting with the one for the stars. Variants are never in Go. A
 * variant's summary is the comment on its first line.
 */
export function readDesigns(task: Task, language: Language = 'ts'): [SolutionDesign, ...SolutionDesign[]] {
  const summary = language === 'go' ? "The lesson's design, and the only one in Go." : "The lesson's design."
  const stars = starsFile(task)
  const variants = listPrograms(task, 'variants').sort((a, b) => Number(b === stars) - Number(a === stars))
  return [{ ...readDesign(solutionFile(task, language)), summary }, ...variants.map(readDesign)]
}

export function readDesign(file: string): SolutionDesign {
  const source = readCourseFile(file)
  return { name: path.parse(file).name, file, summary: /^\/\/ (.*)/.exec(source)?.[1] ?? '', source }
}
