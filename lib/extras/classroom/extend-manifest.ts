import { compareNaturally, groupBy } from '../../common/collections.ts'
import { UserError } from '../../common/user-error.ts'
import { checkIdentities } from './intake/learners.ts'
import { addWorksheets, checkMoodleIds } from './intake/moodle.ts'
import { getMappedFiles, joinMaps } from './records/maps.ts'
import type { ClassEntry, ClassManifest, ClassTask } from './records/records.ts'
import { formatShard } from './records/shard.ts'

/** Adds a run to the report that `previous` describes. Throws a UserError if they can't be combined. */
export function extendManifest(previous: ClassManifest | undefined, run: ClassManifest): ClassManifest {
  if (previous !== undefined && previous.shard?.part !== run.shard?.part) {
    const contents = previous.shard ? `shard ${formatShard(previous.shard)}` : 'the report of a whole class'
    throw new UserError(
      'report-in-use',
      `The report folder holds ${contents}, so this run doesn't belong in it. Choose another folder with --report.`,
    )
  }
  const entries = groupBy([...(previous?.entries ?? []), ...run.entries], ({ id, name, source }) =>
    JSON.stringify([id, name, source]),
  )
  const maps = joinMaps([...(previous?.maps ?? []), ...(run.maps ?? [])])
  // A name that was misspelled in `--map` loses its row once the map is corrected.
  const isCurrent = ({ id, source, tasks, isOnlyMapped }: ClassEntry): boolean =>
    !isOnlyMapped || tasks.some((task) => getMappedFiles(maps, { learner: id, task, source }) !== undefined)
  const joined: ClassManifest = {
    ...run,
    tasks: joinTasks([...(previous?.tasks ?? []), ...run.tasks]),
    entries: [...entries.values()]
      .map((same) => ({
        ...same[0],
        tasks: [...new Set(same.flatMap(({ tasks }) => tasks))],
        isOnlyMapped: same.every(({ isOnlyMapped }) => isOnlyMapped) || undefined,
      }))
      .filter(isCurrent),
    emails: { ...previous?.emails, ...run.emails },
    assignments: [...new Set([...(previous?.assignments ?? []), ...(run.assignments ?? [])])],
    maps,
    attempts: previous?.attempts ?? {},
    checksums: previous?.checksums,
    hasEarlierGradebook: undefined,
  }
  const manifest = addWorksheets(joined, previous, run)
  // A shard sees only some of the learners, so the merge checks them.
  if (run.shard !== undefined) return manifest
  checkMoodleIds(manifest, previous)
  checkIdentities(manifest)
  return manifest
}

/** Lists each task once, with its last seed and the last points that were set. */
export function joinTasks(tasks: ClassTask[]): ClassTask[] {
  return [...groupBy(tasks, ({ task }) => task).values()]
    .map((same) => same.reduce((earlier, later) => ({ ...later, points: later.points ?? earlier.points })))
    .sort((a, b) => compareNaturally(a.task, b.task))
}
