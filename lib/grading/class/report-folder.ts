import { createHash } from 'node:crypto'
import { existsSync, lstatSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ZodType } from 'zod'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { ensureFolder } from '../../course/workspace/paths.ts'
import { readBounded } from '../../runtime/isolation/files.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import {
  type ClassManifest,
  type ClassRecord,
  manifestSchema,
  type RecordKey,
  recordSchema,
} from './records.ts'
import { isInShard } from './shard.ts'

export type LoadResult<Data> =
  | { kind: 'valid'; data: Data; checksum: string }
  | { kind: 'missing' }
  | { kind: 'invalid'; problem: string }

export const manifestFile = 'class.json'
const recordsFolder = 'graded'
const summaryFiles = ['index.html', 'grades.csv', 'skipped.csv', 'junit.xml']
const maxJsonBytes = 256 * 2 ** 20

/** The folder that `--report` names. Each file is written atomically, so an interrupted run can resume. */
export class ReportFolder {
  readonly path: string

  constructor(path: string) {
    this.path = path
  }

  /**
   * Marks the folder as unfinished, and deletes results that are edited, in another format, or not in `manifest`.
   * Throws a UserError, before changing anything, if the run would overwrite a file that we didn't write.
   */
  begin(manifest: ClassManifest): void {
    const loaded = this.load(manifestFile, manifestSchema)
    const { shard, checksums = {} } = loaded.kind === 'valid' ? loaded.data : manifest
    if (manifest.shard.of > 1 && shard.of === 1)
      throw new UserError(
        'whole-report',
        `${this.path} has the whole class's report. Give the shard its own --report folder.`,
      )
    const isSameFormat = loaded.kind === 'valid' && loaded.data.sectionFormat === manifest.sectionFormat
    const isStale = (name: string) => {
      if (!isSameFormat) return name.startsWith(`${recordsFolder}/`)
      const record = name in checksums && this.load(name, recordSchema)
      return record && record.kind === 'valid' && record.checksum !== checksums[name]
    }
    const owned = this.listOwnedFiles()
    const needed = new Set([manifestFile, ...listOutputs(listRecordKeys(manifest))])
    withDiskErrors(this.path, () => {
      for (const name of needed) {
        const file = join(this.path, name)
        if (owned.has(name) || lstatSync(file, { throwIfNoEntry: false }) === undefined) continue
        throw new UserError(
          'foreign-file',
          `Can't write the report: ${file} exists and isn't part of a class report. Move it, or choose another folder with --report.`,
        )
      }
      ensureFolder(join(this.path, recordsFolder))
      for (const name of owned)
        if (!needed.has(name) || isStale(name)) rmSync(join(this.path, name), { force: true })
    })
    this.write(manifestFile, JSON.stringify({ ...manifest, checksums: undefined }))
  }

  finish(manifest: ClassManifest): void {
    const checksums = listRecordKeys(manifest).map((key) => {
      const name = recordFile(key)
      return [name, sha256(readBounded(join(this.path, name), maxJsonBytes))]
    })
    this.write(manifestFile, JSON.stringify({ ...manifest, checksums: Object.fromEntries(checksums) }))
  }

  /** The files that an earlier run wrote here, relative to the folder. */
  listOwnedFiles(): Set<string> {
    const manifest = this.load(manifestFile, manifestSchema)
    if (manifest.kind === 'valid')
      return new Set([manifestFile, ...listOutputs(listRecordKeys(manifest.data))])
    // Reports from earlier releases have records but no manifest.
    const keys = this.listRecordFiles().flatMap((name) => {
      const record = this.load(name, recordSchema)
      return record.kind === 'valid' ? [{ learner: record.data.learner, task: record.data.task }] : []
    })
    return new Set(keys.length === 0 ? [] : [manifestFile, ...listOutputs(keys)])
  }

  listRecordFiles(): string[] {
    try {
      const names = readdirSync(join(this.path, recordsFolder))
      return names.filter((name) => /^[^.].*\.json$/.test(name)).map((name) => `${recordsFolder}/${name}`)
    } catch {
      return []
    }
  }

  /** Returns undefined if the record is missing or invalid. */
  readRecord(key: RecordKey): ClassRecord | undefined {
    const record = this.load(recordFile(key), recordSchema)
    return record.kind === 'valid' ? record.data : undefined
  }

  saveRecord(record: ClassRecord): void {
    this.write(recordFile(record), JSON.stringify(record))
  }

  load<Data>(name: string, schema: ZodType<Data>): LoadResult<Data> {
    const file = join(this.path, name)
    if (!existsSync(file)) return { kind: 'missing' }
    try {
      const bytes = readBounded(file, maxJsonBytes)
      const data = JSON.parse(bytes.toString())
      const [issue] = schema.safeParse(data).error?.issues ?? []
      // Zod's copy has its keys reordered, and a merged report should match an unsharded one byte for byte.
      if (issue === undefined) return { kind: 'valid', data, checksum: sha256(bytes) }
      return { kind: 'invalid', problem: `${issue.path.join('.') || 'top level'}: ${issue.message}` }
    } catch (error) {
      const problem = error instanceof SyntaxError ? 'truncated or not JSON' : (error as Error).message
      return { kind: 'invalid', problem }
    }
  }

  write(name: string, text: string): void {
    const file = join(this.path, name)
    const temporary = join(this.path, `.workbench-${sha256(name).slice(0, 16)}.tmp`)
    withDiskErrors(file, () => {
      writeFileSync(temporary, text)
      renameSync(temporary, file)
    })
  }
}

/** The records that a finished run must have written. */
export function listRecordKeys({ learners, tasks, shard }: ClassManifest): RecordKey[] {
  return learners
    .filter((learner) => isInShard(shard, learner))
    .flatMap((learner) => tasks.map((task) => ({ learner, task })))
}

export const recordFile = ({ learner, task }: RecordKey) =>
  `${recordsFolder}/${toFileName(learner)}_${task}.json`
export const pageFile = (learner: string) => `${toFileName(learner)}.html`

/** Distinct learners get distinct file names, on case-insensitive file systems too. */
function toFileName(learner: string): string {
  // Names that end in a hash are reserved too, so that a learner can't take another's file name.
  const isReserved = /^(index|con|prn|aux|nul|com\d|lpt\d)$|-[0-9a-f]{8}$/.test(learner)
  if (/^[a-z0-9][a-z0-9.-]{0,58}$/.test(learner) && !isReserved) return learner
  const slug = learner
    .toLowerCase()
    .replace(/[^a-z0-9.-]+/g, '-')
    .replace(/^[.-]+/, '')
  return `${slug.slice(0, 60) || 'learner'}-${sha256(learner).slice(0, 8)}`
}

function listOutputs(keys: RecordKey[]): string[] {
  return [...summaryFiles, ...keys.flatMap((key) => [recordFile(key), pageFile(key.learner)])]
}

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex')
