/** A task of the track, as its folder says it. Paths are absolute. */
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
  folder: string
}

export type TaskLevel = 'beginner' | 'intermediate' | 'advanced'

/** A part of the track, or of what stands before and after it. */
export type Subtrack = { number: number; slug: string; title: string }

/** The warm-up stands before the track, and what lies beyond it after. */
const optionalParts = [0, 5]

/** Optional tasks are offered and graded like all others. Nothing counts them, and the track builds on none of them. */
export function isOptional({ subtrack }: Pick<Task, 'subtrack'>): boolean {
  return optionalParts.includes(subtrack.number)
}
