import { groupBy } from '../../../common/collections.ts'
import type { ClassAttempt, ClassMap } from './records.ts'
import { shortenPath } from './skipped.ts'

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

/** Whether the attempt came from a row of `--map` that the teacher has since changed or deleted. `ids` are its learner's. */
export function isWithdrawn(attempt: ClassAttempt, maps: ClassMap[], ids: string[]): boolean {
  if (attempt.mappedFiles !== undefined) return attempt.mappedFiles !== getMappedFiles(maps, attempt)
  // Up to 4.0.0, attempts had no `mappedFiles`. Only a map can have given a learner a file that they didn't upload.
  const [file] = attempt.inputs ?? []
  const map = findMap(maps, attempt)
  if (file === undefined || map === undefined) return false
  const owner = Object.entries(map.owners).find(([path]) => path === file.replace(/\/.*/, ''))?.[1]
  const mapped = map.rows.filter((row) => shortenPath(row.file) === file).map(({ learner }) => learner)
  if (ids.some((id) => id === owner || mapped.includes(id))) return false
  // A folder's ID can change between runs, so another owner proves nothing unless this learner has an upload of their own.
  return (
    mapped.length > 0 || (owner !== undefined && Object.values(map.owners).some((id) => ids.includes(id)))
  )
}
