import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { formatList } from '../../common/format.ts'
import { UserError } from '../../common/user-error.ts'
import { extendManifest, joinTasks } from './extend-manifest.ts'
import { applyPoints, type TaskPoints } from './gradebook/gradebook.ts'
import { getAttemptName } from './records/attempt-files.ts'
import type { ClassAttempt, ClassManifest, Worksheet } from './records/records.ts'
import { formatShard } from './records/shard.ts'
import { getAttemptsFolder, manifestFile, type ReportFolder } from './report-folder.ts'

type FinishedShard = {
  folder: ReportFolder
  manifest: ClassManifest
  shard: NonNullable<ClassManifest['shard']>
}

/**
 * Adds the attempts of all shards to `target`, one learner at a time, and returns the target's manifest.
 * Throws a UserError, before writing anything, unless the shards are finished, intact, consistent and complete.
 */
export async function mergeShards(
  folders: ReportFolder[],
  target: ReportFolder,
  { points, worksheets, signal }: { points: TaskPoints; worksheets: Worksheet[]; signal: AbortSignal },
  beforeWriting: (next: ClassManifest) => Promise<void>,
): Promise<ClassManifest> {
  if (folders.some(({ path }) => path === target.path))
    reject(
      'merge-into-input',
      `${target.path} is both an input and the output. Choose another folder with --report.`,
    )
  const shards = folders.map(loadShard).sort((a, b) => a.shard.part - b.shard.part)
  const [first] = shards
  if (first === undefined) reject('no-folder', "no shards were specified. List each shard's report folder.")
  for (const other of shards) checkSameRun(first, other)
  checkComplete(shards, first.shard)

  const previous = target.readManifest()
  const manifest = applyPoints(
    extendManifest(previous, joinManifests(shards, first, previous, worksheets)),
    points,
  )
  // The first pass only verifies.
  for await (const _ of readShards(shards, signal));
  await beforeWriting(manifest)
  target.begin(manifest)
  for await (const attempt of readShards(shards, signal)) {
    const { source, tasks } = first.shard
    const isLatestRun =
      attempt.source === source &&
      tasks.some(({ task, seed }) => task === attempt.task && seed === attempt.seed)
    // An earlier run that was already merged must not undo what the report has learned since.
    if (isLatestRun || !target.readAttempt(attempt.learner, getAttemptName(attempt)))
      target.addAttempt(attempt)
  }
  return manifest
}

function loadShard(folder: ReportFolder): FinishedShard {
  const manifest = folder.readManifest()
  if (manifest === undefined && !existsSync(join(folder.path, manifestFile)))
    reject(
      'no-report',
      `${folder.path} has no ${manifestFile}. Specify the folders that the shards wrote with --report.`,
    )
  if (manifest === undefined)
    reject(
      'invalid-manifest',
      `${join(folder.path, manifestFile)} is damaged. Grade that shard again, into a new folder.`,
    )
  const { shard } = manifest
  if (shard === undefined)
    reject(
      'not-a-shard',
      `${folder.path} is the report of a whole class. Specify only folders graded with --shard.`,
    )
  const label = `shard ${formatShard(shard)} in ${folder.path}`
  if (!manifest.isFinished) reject('unfinished-shard', `${label} didn't finish. Run it again to resume.`)
  if (Object.keys(manifest.attempts).length !== new Set(manifest.entries.map(({ id }) => id)).size)
    reject('invalid-manifest', `the ${manifestFile} of ${label} was edited. Grade that shard again.`)
  return { folder, manifest, shard }
}

/** Settings that must match across the shards' latest runs. */
const sharedSettings: Record<string, (source: FinishedShard) => string | number> = {
  'workbench versions': ({ manifest }) => manifest.version,
  'shard counts': ({ shard }) => shard.of,
  tasks: ({ shard }) => shard.tasks.map(({ task }) => task).join(' '),
  seeds: ({ shard }) => shard.tasks.map(({ seed }) => seed).join(' '),
  points: ({ shard }) => shard.tasks.map(({ points }) => points ?? 'default').join(' '),
  'CPU limits': ({ shard }) => shard.cpuSeconds ?? 'default',
  'numbers of learners': ({ shard }) => shard.classSize,
  'class folders or --map files': ({ shard }) => `${shard.source}, hash ${shard.classHash}`,
}

function checkSameRun(a: FinishedShard, b: FinishedShard): void {
  for (const [setting, read] of Object.entries(sharedSettings))
    if (read(a) !== read(b))
      reject(
        'mixed-runs',
        `${a.folder.path} and ${b.folder.path} were graded with different ${setting} (${read(a)} and ${read(b)}). ` +
          'Grade every shard from the same class with the same options.',
      )
}

function checkComplete(shards: FinishedShard[], { of }: FinishedShard['shard']): void {
  const paths = new Map<number, string>()
  for (const { folder, shard } of shards) {
    if (paths.has(shard.part))
      reject(
        'duplicate-shard',
        `${paths.get(shard.part)} and ${folder.path} both hold shard ${formatShard(shard)}. Specify only one of them.`,
      )
    paths.set(shard.part, folder.path)
  }
  const expected = Array.from({ length: of }, (_, index) => ({ part: index + 1, of }))
  const missing = expected.filter(({ part }) => !paths.has(part)).map(formatShard)
  if (missing.length > 0)
    reject(
      'missing-shard',
      `expected ${of} shards, but didn't get ${formatList(missing, 20)}. Specify the report folder of every shard.`,
    )
}

/** The latest run's seeds, points and maps override the report's, which override those of the shards' earlier runs. */
function joinManifests(
  shards: FinishedShard[],
  first: FinishedShard,
  report: ClassManifest | undefined,
  worksheets: Worksheet[],
): ClassManifest {
  const manifests = shards.map(({ manifest }) => manifest)
  const leastIsolated = manifests.find(({ isolation }) => isolation === 'processes') ?? first.manifest
  const { source, tasks } = first.shard
  const maps = first.manifest.maps ?? []
  const latestMaps = maps.filter(
    (map) => map.source === source && tasks.some(({ task }) => task === map.task),
  )
  return {
    ...leastIsolated,
    maps: [...maps, ...(report?.maps ?? []), ...latestMaps],
    shard: undefined,
    isFinished: false,
    tasks: joinTasks([...manifests, report, first.shard].flatMap((run) => run?.tasks ?? [])),
    entries: manifests.flatMap(({ entries }) => entries),
    emails: Object.assign({}, ...manifests.map((shard) => shard.emails), report?.emails),
    worksheets: [...manifests.flatMap((shard) => shard.worksheets ?? []), ...worksheets],
    files: manifests.flatMap(({ files }) => files),
  }
}

/** Yields each learner's attempts, oldest first. It waits for the event loop, so that Ctrl-C can stop a long merge. */
async function* readShards(shards: FinishedShard[], signal: AbortSignal) {
  for (const source of shards)
    for (const [id, names] of Object.entries(source.manifest.attempts)) {
      await setImmediate()
      signal.throwIfAborted()
      yield* names.map((name) => readIntactAttempt(source, id, name)).sort((a, b) => a.revision - b.revision)
    }
}

function readIntactAttempt({ folder, shard }: FinishedShard, id: string, name: string): ClassAttempt {
  const attempt = folder.readAttempt(id, name)
  if (attempt !== undefined) return attempt
  const path = join(folder.path, getAttemptsFolder(id), name)
  const fix = `Run shard ${formatShard(shard)} again to replace it.`
  if (!existsSync(path)) reject('missing-record', `${path} is missing. ${fix}`)
  return reject('modified-record', `${path} changed after its shard finished. ${fix}`)
}

function reject(code: string, problem: string): never {
  throw new UserError(code, `Can't merge: ${problem}`)
}
