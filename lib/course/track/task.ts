import type { Amount } from './limits.ts'

export type Task = {
  /** "1.1" */
  number: string
  /** "basic-broadcast" */
  slug: string
  title: string
  level: TaskLevel
  subtrack: Subtrack
  /** Numbers of the tasks this one builds on. */
  builds: string[]
  /** The task whose program the lesson starts from. Without one, the stub is the better start. */
  startsFrom?: string | undefined
  /** The task's details state these, and its grading reaches them. */
  limits: Amount[]
  /** An absolute path. */
  folder: string
}

type TaskLevel = 'beginner' | 'intermediate' | 'advanced'

export type Subtrack = { number: number; slug: string; title: string }

/** "Warm-up" and "Beyond the track". */
const optionalParts = [0, 5]

/** Optional tasks are graded normally but don't count toward progress, and no required task depends on them. */
export function isOptional({ subtrack }: Pick<Task, 'subtrack'>): boolean {
  return optionalParts.includes(subtrack.number)
}

/** Whether two of these task numbers are in the same part, so that their programs are worth comparing. */
export function hasComparableTasks(numbers: ReadonlySet<string>): boolean {
  const parts = new Set([...numbers].map((number) => number.split('.')[0]))
  return parts.size < numbers.size
}
