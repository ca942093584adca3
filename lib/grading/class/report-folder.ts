import { createHash } from 'node:crypto'
import { lstatSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ZodType } from 'zod'
import { UserError } from '../../common/user-error.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { ensureFolder } from '../../course/workspace/paths.ts'
import { readBounded } from '../../runtime/isolation/files.ts'
import {
  type ClassManifest,
  type ClassRecord,
  manifestSchema,
  type RecordKey,
  recordSchema,
} from './records.ts'

const manifestFile = 'class.json'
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
    const previous = this.#load(manifestFile, manifestSchema)?.data
    const isStale = (name: string) => {
      if (previous?.sectionFormat !== manifest.sectionFormat) return name.startsWith(`${recordsFolder}/`)
      const checksum = previous.checksums?.[name]
      return checksum !== undefined && checksum !== this.#load(name, recordSchema)?.checksum
    }
    const owned = this.listOwnedFiles()
    const needed = listOutputs(manifest)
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
    this.write(manifestFile, JSON.stringify(manifest))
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
    const manifest = this.#load(manifestFile, manifestSchema)
    return manifest ? listOutputs(manifest.data) : new Set()
  }

  /** Returns undefined if the record is missing or invalid. */
  readRecord(key: RecordKey): ClassRecord | undefined {
    return this.#load(recordFile(key), recordSchema)?.data
  }

  saveRecord(record: ClassRecord): void {
    this.write(recordFile(record), JSON.stringify(record))
  }

  /** Returns undefined if the file is missing or invalid. */
  #load<Data>(name: string, schema: ZodType<Data>): { data: Data; checksum: string } | undefined {
    try {
      const bytes = readBounded(join(this.path, name), maxJsonBytes)
      const data = JSON.parse(bytes.toString())
      return schema.safeParse(data).success ? { data, checksum: sha256(bytes) } : undefined
    } catch {
      return undefined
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
function listRecordKeys({ learners, tasks }: ClassManifest): RecordKey[] {
  return learners.flatMap((learner) => tasks.map((task) => ({ learner, task })))
}

const recordFile = ({ learner, task }: RecordKey) => `${recordsFolder}/${toFileName(learner)}_${task}.json`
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

function listOutputs(manifest: ClassManifest): Set<string> {
  const records = listRecordKeys(manifest).map(recordFile)
  return new Set([manifestFile, ...summaryFiles, ...records, ...manifest.learners.map(pageFile)])
}

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex')
