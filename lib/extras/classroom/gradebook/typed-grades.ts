import { getAttemptName } from '../records/attempt-files.ts'
import type { ClassAttempt, ClassTask } from '../records/records.ts'
import { awardPoints, defaultPoints, type GradebookRow } from './gradebook.ts'
import { type TypedGrade, toStanding } from './overview.ts'

export function listTypedGrades(
  row: GradebookRow,
  tasks: ClassTask[],
  attempts: ClassAttempt[],
): TypedGrade[] {
  return tasks.flatMap(({ task, points: maxPoints = defaultPoints }) => {
    const cell = row.typedGrades.get(task)
    if (cell === undefined) return []
    const results = attempts
      .filter((attempt) => attempt.task === task && attempt.outcome.kind === 'graded')
      .flatMap((attempt) => {
        const points = awardPoints(toStanding(attempt), maxPoints)
        const isKnown = cell.attempts.includes(getAttemptName(attempt))
        return points === undefined ? [] : { source: attempt.source, points, isKnown }
      })
    // Regrading a folder with the same result is no news.
    const [best] = results
      .filter(
        ({ source, points }) =>
          !results.some((other) => other.isKnown && other.source === source && other.points === points),
      )
      .sort((a, b) => b.points - a.points)
    const later = String(best?.points) === cell.value ? undefined : best
    return { learner: row.learner.name, task, value: cell.value, later }
  })
}
