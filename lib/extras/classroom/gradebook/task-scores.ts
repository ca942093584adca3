import type { ClassRecord, ClassTask } from '../records/records.ts'
import { awardPoints, defaultPoints } from './gradebook.ts'
import { toStanding } from './overview.ts'
import { classifyStanding, type StandingCategory } from './totals.ts'

/** One task's result, for a hosted autograder. */
export type TaskScore = { record: ClassRecord; category: StandingCategory; points: number; maxPoints: number }

/** Awards the gradebook's points. Where the gradebook has an empty cell, this has 0, because platforms need a number. */
export function scoreTask(record: ClassRecord, { points: maxPoints = defaultPoints }: ClassTask): TaskScore {
  const standing = toStanding(record)
  return {
    record,
    category: classifyStanding(standing),
    points: awardPoints(standing, maxPoints) ?? 0,
    maxPoints,
  }
}
