import { groupBy } from '../../../common/collections.ts'
import type { ClassAttempt, ClassMap } from './records.ts'

type Target = Pick<ClassAttempt, 'learner' | 'task' | 'source'>

/** Keeps the last map for each task and folder. */
export function joinMaps(maps: ClassMap[]): ClassMap[] {
  const byTarget = groupBy(maps, ({ task, source }) => `${task} ${source}`)
  return [...byTarget.values()].flatMap((same) => same.slice(-1))
}

const findMap = (maps: ClassMap[], { task, source }: Target): ClassMap | undefined =>
  maps.find((map) => map.task === task && map.source === source)

/** The files that `--map` gives a learner for a task, one on each line, or undefined if it has no such row. */
export function getMappedFiles(maps: ClassMap[], target: Target): string | undefined {
  const own = findMap(maps, target)?.rows.filter(({ learner }) => learner === target.learner) ?? []
  return own.length === 0 ? undefined : own.map(({ file }) => file).join('\n')
}

/** Whether the attempt came from a row of `--map` that the teacher has since changed or deleted. */
export function isWithdrawn(attempt: ClassAttempt, maps: ClassMap[]): boolean {
  if (attempt.mappedFiles !== undefined) return attempt.mappedFiles !== getMappedFiles(maps, attempt)
  // Up to 4.0.0, attempts had no `mappedFiles`. Only a map can have given a learner a file that they didn't upload.
  const [file] = attempt.inputs ?? []
  const map = findMap(maps, attempt)
  if (file === undefined || map === undefined) return false
  const top = file.replace(/\/.*/, '')
  const holders = map.rows.filter((row) => row.file === file).map(({ learner }) => learner)
  if (Object.hasOwn(map.owners, top)) holders.push(map.owners[top] as string)
  return holders.length > 0 && !holders.includes(attempt.learner)
}
