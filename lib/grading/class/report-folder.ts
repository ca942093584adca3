import { createHash } from 'node:crypto'
import { appendFileSync, lstatSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ZodType } from 'zod'
import { UserError } from '../../common/user-error.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { ensureFolder } from '../../course/workspace/paths.ts'
import { readBounded } from '../../runtime/isolation/files.ts'
import {
  type ClassLearner,
  type ClassManifest,
  type ClassRecord,
  type ClassTask,
  manifestSchema,
  type RecordKey,
  recordSchema,
} from './records.ts'

export const manifestFile = 'class.json'
const recordsFolder = 'graded'
const summaryFiles = ['index.html', 'gradebook.csv', 'grades.csv', 'skipped.csv', 'junit.xml']
const maxJsonBytes = 256 * 2 ** 20

/** A browser takes too long to lay out a results table with many more rows than this. */
export const maxLearnersPerPage = 500

/** A file that is written in pieces, and appears under its name only after `commit`. */
type PendingFile = {
  append(text: string): void
  /** Replaces as many bytes as `text` has. */
  overwriteStart(text: string): void
  commit(): void
}

/** The folder that `--report` names. Each file is written atomically, so an interrupted run can resume. */
export class ReportFolder {
  readonly path: string

  constructor(path: string) {
    this.path = path
  }

  /**
   * Marks the folder as unfinished, and deletes results that are edited or not in `manifest`.
   * Throws a UserError, before changing anything, if the run would overwrite a file that we didn't write.
   */
  begin(manifest: ClassManifest): void {
    const previous = this.readManifest()
    const isEdited = (name: string) => {
      const checksum = previous?.checksums?.[name]
      return checksum !== undefined && checksum !== this.readBytes(name)?.checksum
    }
    const owned = previous ? listOutputs(previous) : new Set<string>()
    const needed = listOutputs(manifest)
    withDiskErrors(this.path, () => {
      for (const name of needed) {
        const file = join(this.path, name)
        if (owned.has(name) || lstatSync(file, { throwIfNoEntry: false }) === undefined) continue
        throw new UserError(
          'foreign-file',
          `Can't write the report: ${file} exists, and isn't part of a class report that this version can read. Move it, or choose another folder with --report.`,
        )
      }
      ensureFolder(join(this.path, recordsFolder))
      for (const name of owned)
        if (!needed.has(name) || isEdited(name)) rmSync(join(this.path, name), { force: true })
    })
    if (previous !== undefined && previous.sectionFormat !== manifest.sectionFormat)
      this.#dropSections(manifest)
    this.write(manifestFile, JSON.stringify(manifest))
  }

  /** Keeps the grades, which may be an earlier week's. Without a cache key, each is redone when its task is next graded. */
  #dropSections(manifest: ClassManifest): void {
    for (const key of listRecordKeys(manifest)) {
      const record = this.readRecord(key)
      if (record?.outcome.kind === 'graded')
        this.saveRecord({ ...record, outcome: { ...record.outcome, program: '', section: '' } })
    }
  }

  finish(manifest: ClassManifest): void {
    const checksums: Record<string, string> = {}
    for (const name of listRecordKeys(manifest).map(recordFile))
      checksums[name] = this.readBytes(name)?.checksum ?? ''
    this.write(manifestFile, JSON.stringify({ ...manifest, checksums }))
  }

  /** Returns undefined if the manifest is missing or invalid. */
  readManifest(): ClassManifest | undefined {
    return this.#load(manifestFile, manifestSchema)
  }

  /** The files that an earlier run wrote here, relative to the folder. */
  listOwnedFiles(): Set<string> {
    const manifest = this.readManifest()
    return manifest ? listOutputs(manifest) : new Set()
  }

  /** Returns undefined if the record is missing or invalid. */
  readRecord(key: RecordKey): ClassRecord | undefined {
    return this.#load(recordFile(key), recordSchema)
  }

  /** The saved record, or else one that says why there is none. */
  readResult(learner: ClassLearner, { task, title }: ClassTask): ClassRecord {
    const key = { learner: learner.name, task }
    if (!learner.tasks.includes(task))
      return { ...key, title, outcome: { kind: 'missing', why: 'Not submitted.' } }
    const why = `The saved result is missing or was edited. Grade task ${task} again.`
    return this.readRecord(key) ?? { ...key, title, outcome: { kind: 'broke', why } }
  }

  saveRecord(record: ClassRecord): void {
    this.write(recordFile(record), JSON.stringify(record))
  }

  /** Returns undefined if the file is missing or invalid. */
  #load<Data>(name: string, schema: ZodType<Data>): Data | undefined {
    try {
      const data = JSON.parse(readBounded(join(this.path, name), maxJsonBytes).toString())
      return schema.safeParse(data).success ? data : undefined
    } catch {
      return undefined
    }
  }

  /** Returns undefined if the file is missing or unreadable. */
  readBytes(name: string): { bytes: Buffer; checksum: string } | undefined {
    try {
      const bytes = readBounded(join(this.path, name), maxJsonBytes)
      return { bytes, checksum: sha256(bytes) }
    } catch {
      return undefined
    }
  }

  write(name: string, contents: string | Buffer): void {
    this.startFile(name, contents).commit()
  }

  startFile(name: string, start: string | Buffer): PendingFile {
    const file = join(this.path, name)
    const temporary = join(this.path, `.workbench-${sha256(name).slice(0, 16)}.tmp`)
    withDiskErrors(file, () => writeFileSync(temporary, start))
    return {
      append: (text) => withDiskErrors(file, () => appendFileSync(temporary, text)),
      overwriteStart: (text) => withDiskErrors(file, () => writeFileSync(temporary, text, { flag: 'r+' })),
      commit: () => withDiskErrors(file, () => renameSync(temporary, file)),
    }
  }
}

/** The records that a finished run must have written. */
export function listRecordKeys({ learners }: ClassManifest): RecordKey[] {
  return learners.flatMap(({ name, tasks }) => tasks.map((task) => ({ learner: name, task })))
}

/** Splits a large class's results table into pages. Returns none if the table fits in index.html. */
export function listResultsPages<Learner>(learners: Learner[]): { file: string; learners: Learner[] }[] {
  if (learners.length <= maxLearnersPerPage) return []
  return Array.from({ length: Math.ceil(learners.length / maxLearnersPerPage) }, (_, index) => ({
    // No learner's page has an underscore in its name.
    file: `results_${index + 1}.html`,
    learners: learners.slice(index * maxLearnersPerPage, (index + 1) * maxLearnersPerPage),
  }))
}

export const recordFile = ({ learner, task }: RecordKey) =>
  `${recordsFolder}/${toFileName(learner)}_${task}.json`
export const pageFile = (learner: string) => `${toFileName(learner)}.html`

/** Distinct learners get distinct file names, on case-insensitive file systems too. */
function toFileName(learner: string): string {
  // Names that end in a hash are reserved too, so that a learner can't take another's file name.
  const isReserved = /^(index|con|prn|aux|nul|com\d|lpt\d)$|-[0-9a-f]{20}$/.test(learner)
  if (/^[a-z0-9][a-z0-9.-]{0,58}$/.test(learner) && !isReserved) return learner
  const slug = learner
    .toLowerCase()
    .replace(/[^a-z0-9.-]+/g, '-')
    .replace(/^[.-]+/, '')
  // The hash is too long for a learner to find a display name that collides with a classmate's.
  return `${slug.slice(0, 60) || 'learner'}-${sha256(learner).slice(0, 20)}`
}

function listOutputs(manifest: ClassManifest): Set<string> {
  const records = listRecordKeys(manifest).map(recordFile)
  const learnerPages = manifest.learners.map(({ name }) => pageFile(name))
  const resultsPages = listResultsPages(manifest.learners).map(({ file }) => file)
  return new Set([manifestFile, ...summaryFiles, ...records, ...learnerPages, ...resultsPages])
}

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex')
