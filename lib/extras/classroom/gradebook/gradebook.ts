import { sum } from '../../../common/collections.ts'
import { UserError } from '../../../common/user-error.ts'
import type { Task } from '../../../course/track/task.ts'
import type { ClassLearner } from '../intake/learners.ts'
import type { ClassManifest, ClassRecord, ClassTask } from '../records/records.ts'
import { getRowKey, getTextKey, type RowStamp } from './columns.ts'
import { type Standing, toStanding } from './overview.ts'
import { classifyStanding } from './totals.ts'
import type { TypedCell, TypedCells } from './typed-cells.ts'

/** The points for passing each task, by task number. */
export type TaskPoints = Map<string, number>

export type GradebookRow = {
  learner: ClassLearner
  /** One entry for each task of the manifest. An entry is undefined if the submission has no grade. */
  points: (number | undefined)[]
  /** Undefined if any entry is, because a partial sum would count that task as 0. */
  total: number | undefined
  /** The tasks for which a late attempt counts. */
  lateTasks: string[]
  /** The grades that the teacher typed, by task number. They're already in `points`. */
  typedGrades: Map<string, TypedCell>
  /** The teacher's other cells, by heading. */
  typedTexts: Map<string, string>
}

export const defaultPoints = 1

/** Parses values like "1.1=10". Throws a UserError if one is malformed. */
export function parsePoints(values: string[], requireTask: (name: string) => Task): TaskPoints {
  const points: TaskPoints = new Map()
  for (const value of values) {
    const [, task, amount] = /^([^=]+)=(\d{1,6}(?:\.\d{1,2})?)$/.exec(value) ?? []
    if (task === undefined)
      throw new UserError(
        'no-points',
        `Can't read --points ${value}. Expected tasks and numbers with up to two decimals, as in --points 1.1=10 1.2=2.5.`,
      )
    points.set(requireTask(task).number, Number(amount))
  }
  return points
}

/** Throws a UserError if a task isn't in the manifest. */
export function applyPoints(manifest: ClassManifest, points: TaskPoints): ClassManifest {
  for (const number of points.keys())
    if (!manifest.tasks.some(({ task }) => task === number))
      throw new UserError(
        'points-without-task',
        `--points names task ${number}, which isn't in this report. Grade that task too, or leave it out.`,
      )
  const tasks = manifest.tasks.map((entry) => ({ ...entry, points: points.get(entry.task) ?? entry.points }))
  return { ...manifest, tasks }
}

/** `records` has the result that counts for each of `tasks`. */
export function buildGradebookRow(
  learner: ClassLearner,
  tasks: ClassTask[],
  records: ClassRecord[],
  typed: TypedCells,
): GradebookRow {
  const cells = typed.list(learner)
  const typedGrades = new Map(cells.filter(({ kind }) => kind === 'grade').map((cell) => [cell.column, cell]))
  const typedTexts = new Map(
    cells.filter(({ kind }) => kind === 'text').map((cell) => [cell.column, cell.value]),
  )
  const points = records.map((record, index) => {
    const value = typedGrades.get(record.task)?.value
    if (value === undefined) return awardPoints(toStanding(record), tasks[index]?.points ?? defaultPoints)
    return /\d/.test(value) ? Number(value) : undefined
  })
  const isComplete = points.every((amount) => amount !== undefined)
  const lateTasks = records.filter(({ isLate }) => isLate).map(({ task }) => task)
  const total = isComplete ? Number(sum(points).toFixed(2)) : undefined
  return { learner, points, total, lateTasks, typedGrades, typedTexts }
}

export function stampRow(
  { learner, points, lateTasks, typedGrades, typedTexts }: GradebookRow,
  tasks: ClassTask[],
  rowCount: number,
): RowStamp {
  const grades: RowStamp['grades'] = new Map()
  for (const [index, { task, points: outOf = defaultPoints }] of tasks.entries()) {
    const value = typedGrades.get(task)?.value ?? String(points[index] ?? '')
    grades.set(task, { value, outOf, isTyped: typedGrades.has(task), isLate: lateTasks.includes(task) })
  }
  const textKeys = [...typedTexts].map(([heading, text]) => getTextKey(heading, text)).sort()
  return { key: getRowKey(learner.ids[0] ?? ''), rowCount, grades, textKeys }
}

/** Returns undefined if the submission has no grade. */
export function awardPoints(standing: Standing, maxPoints: number): number | undefined {
  switch (classifyStanding(standing)) {
    case 'passed':
      return maxPoints
    case 'failed':
    case 'missing':
      return 0
    case 'ungraded':
      return undefined
  }
}
