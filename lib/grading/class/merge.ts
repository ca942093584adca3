import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { formatList } from '../../common/format.ts'
import { UserError } from '../../common/user-error.ts'
import { extendManifest, sortLearners } from './extend-manifest.ts'
import { applyPoints, type TaskPoints } from './gradebook.ts'
import { type ClassManifest, type RecordKey, sectionFormat } from './records.ts'
import { listRecordKeys, manifestFile, type ReportFolder, recordFile } from './report-folder.ts'
import { formatShard } from './shard.ts'

type FinishedShard = {
  folder: ReportFolder
  manifest: ClassManifest
  shard: NonNullable<ClassManifest['shard']>
}

/**
 * Copies the records of all shards of one run into `target`, one record at a time, and returns the target's manifest.
 * Throws a UserError, before writing anything, unless the shards are finished, intact, consistent and complete.
 */
export async function mergeShards(
  folders: ReportFolder[],
  target: ReportFolder,
  { points, signal }: { points: TaskPoints; signal: AbortSignal },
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

  const extended = extendManifest(target.readManifest(), joinManifests(shards, first))
  const manifest = applyPoints(extended.manifest, points)
  for await (const { source, key } of walkRecords(shards, signal)) readIntactRecord(source, key)
  target.begin(manifest)
  for await (const { source, key } of walkRecords(shards, signal)) {
    const bytes = readIntactRecord(source, key)
    const learner = extended.names.get(key.learner) ?? key.learner
    if (learner === key.learner) target.write(recordFile(key), bytes)
    else target.saveRecord({ ...JSON.parse(bytes.toString()), learner })
  }
  return manifest
}

function loadShard(folder: ReportFolder): FinishedShard {
  const manifest = folder.readManifest()
  if (manifest === undefined && folder.readBytes(manifestFile) === undefined)
    reject(
      'no-report',
      `${folder.path} has no ${manifestFile}. Specify the folders that the shards wrote with --report.`,
    )
  if (manifest === undefined)
    reject(
      'invalid-manifest',
      `${join(folder.path, manifestFile)} is damaged, or from another version of the workbench. Delete the folder, and grade that shard again.`,
    )
  const { shard } = manifest
  if (shard === undefined)
    reject(
      'not-a-shard',
      `${folder.path} is the report of a whole class. Specify only folders graded with --shard.`,
    )
  const label = `shard ${formatShard(shard)} in ${folder.path}`
  if (manifest.sectionFormat !== sectionFormat)
    reject('incompatible-shard', `${label} is from another version of the workbench. Grade it again.`)
  if (manifest.checksums === undefined)
    reject('unfinished-shard', `${label} didn't finish. Run it again to resume.`)
  if (Object.keys(manifest.checksums).length !== listRecordKeys(manifest).length)
    reject('invalid-manifest', `the ${manifestFile} of ${label} was edited. Grade that shard again.`)
  return { folder, manifest, shard }
}

/** Settings that must match across shards. */
const sharedSettings: Record<string, (source: FinishedShard) => string | number> = {
  'workbench versions': ({ manifest }) => manifest.version,
  seeds: ({ manifest }) => manifest.seed,
  'shard counts': ({ shard }) => shard.of,
  tasks: ({ manifest }) => manifest.tasks.map(({ task }) => task).join(' '),
  points: ({ manifest }) => manifest.tasks.map(({ points }) => points ?? 'default').join(' '),
  'CPU limits': ({ shard }) => shard.cpuSeconds ?? 'default',
  'numbers of learners': ({ shard }) => shard.classSize,
  'class folders or --map files': ({ shard }) => `hash ${shard.classHash}`,
}

function checkSameRun(a: FinishedShard, b: FinishedShard): void {
  for (const [setting, read] of Object.entries(sharedSettings))
    if (read(a) !== read(b))
      reject(
        'mixed-runs',
        `${a.folder.path} and ${b.folder.path} were graded with different ${setting} (${read(a)} and ${read(b)}). Grade every shard from the same class with the same options.`,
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

function joinManifests(shards: FinishedShard[], first: FinishedShard): ClassManifest {
  const manifests = shards.map(({ manifest }) => manifest)
  const leastIsolated = manifests.find(({ isolation }) => isolation === 'processes') ?? first.manifest
  return {
    ...leastIsolated,
    shard: undefined,
    checksums: undefined,
    learners: sortLearners(manifests.flatMap(({ learners }) => learners)),
    files: manifests.flatMap(({ files }) => files),
  }
}

/** Yields to the event loop between records, so that Ctrl-C can stop a long merge. */
async function* walkRecords(shards: FinishedShard[], signal: AbortSignal) {
  for (const source of shards)
    for (const key of listRecordKeys(source.manifest)) {
      await setImmediate()
      signal.throwIfAborted()
      yield { source, key }
    }
}

function readIntactRecord({ folder, manifest, shard }: FinishedShard, key: RecordKey): Buffer {
  const name = recordFile(key)
  const file = folder.readBytes(name)
  const path = join(folder.path, name)
  const fix = `Run shard ${formatShard(shard)} again to replace it.`
  if (file === undefined) reject('missing-record', `${path} is missing or unreadable. ${fix}`)
  if (file.checksum !== manifest.checksums?.[name])
    reject('modified-record', `${path} changed after its shard finished. ${fix}`)
  return file.bytes
}

function reject(code: string, problem: string): never {
  throw new UserError(code, `Can't merge: ${problem}`)
}
