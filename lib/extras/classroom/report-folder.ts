import { hash } from 'node:crypto'
import { appendFileSync, existsSync, lstatSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { chunk } from 'es-toolkit/array'
import { UserError } from '../../common/user-error.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { ensureFolder } from '../../course/workspace/paths.ts'
import { gradebookFile } from './gradebook/columns.ts'
import { type AttemptHistory, withholdZero } from './gradebook/policy.ts'
import { TypedCells, typedCellsSchema } from './gradebook/typed-cells.ts'
import { type ClassLearner, listLearners } from './intake/learners.ts'
import { checkFileSize, readBounded } from './isolation/files.ts'
import { getAttemptName, hasSameContents } from './records/attempt-files.ts'
import { isWithdrawn } from './records/maps.ts'
import {
  type AttemptFile,
  attemptFileName,
  attemptFileSchema,
  type ClassAttempt,
  type ClassManifest,
  type ClassTask,
  manifestSchema,
  reportFormat,
  type Worksheet,
} from './records/records.ts'
import { upgradeReportFile } from './upgrade-report.ts'

export const manifestFile = 'class.json'
/** Starts the names of the lock and of unfinished files. */
export const transientPrefix = '.workbench-'
const typedCellsFile = 'typed-grades.json'
const summaryFiles = ['index.html', gradebookFile, 'grades.csv', 'attempts.csv', 'skipped.csv', 'junit.xml']
const maxJsonMb = 256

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
  readonly #staging: string

  /** Every change is a rename from or to `staging`. To write a folder that other runs can reach, use `lockReport`. */
  constructor(path: string, staging = path) {
    this.#staging = staging
    this.path = path
  }

  /**
   * Marks the folder as unfinished, and deletes the pages that `manifest` no longer has.
   * Throws a UserError, before changing anything, if the run would overwrite a file that we didn't write or can't
   * understand.
   */
  begin(manifest: ClassManifest): void {
    const owned = this.listOwnedFiles()
    if (owned.size === 0 && existsSync(join(this.path, manifestFile)))
      throw new UserError(
        'unreadable-report',
        `Can't add to ${this.path}: its ${manifestFile} is damaged. ` +
          'Its grades are unchanged. Choose another folder with --report, and grade each export into it.',
      )
    // Loading rejects an attempt in a newer format.
    for (const id of new Set(manifest.entries.map((entry) => entry.id)))
      for (const name of this.listAttempts(id)) this.#load(join(getAttemptsFolder(id), name))
    const needed = listOutputs(manifest)
    this.#change(this.path, () => {
      for (const name of needed) {
        const file = join(this.path, name)
        if (owned.has(name) || lstatSync(file, { throwIfNoEntry: false }) === undefined) continue
        throw new UserError(
          'foreign-file',
          `Can't write the report: ${file} exists, and isn't part of a class report that this version can read. ` +
            'Move it, or choose another folder with --report.',
        )
      }
      ensureFolder(this.path)
      for (const name of owned)
        if (!needed.has(name) && lstatSync(join(this.path, name), { throwIfNoEntry: false })?.isFile())
          renameSync(join(this.path, name), this.#getStagingPath(name))
    })
    this.write(manifestFile, JSON.stringify(manifest))
  }

  finish(manifest: ClassManifest): void {
    const attempts = Object.fromEntries(
      manifest.entries.map(({ id }) => [id, this.listAttempts(id, manifest)]),
    )
    this.write(manifestFile, JSON.stringify({ ...manifest, attempts, isFinished: true }))
  }

  /** Returns undefined if the manifest is missing or invalid. */
  readManifest(): ClassManifest | undefined {
    return manifestSchema.safeParse(this.#load(manifestFile)?.data).data
  }

  /** The files that an earlier run wrote here, relative to the folder. */
  listOwnedFiles(): Set<string> {
    const manifest = this.readManifest()
    return manifest ? listOutputs(manifest) : new Set()
  }

  /** The names of a learner's attempt files, including any that `manifest` lists but that are lost. */
  listAttempts(id: string, manifest?: ClassManifest): string[] {
    const folder = join(this.path, getAttemptsFolder(id))
    const saved = existsSync(folder) ? readdirSync(folder).filter((name) => attemptFileName.test(name)) : []
    return [...new Set([...saved, ...(manifest?.attempts[id] ?? [])])].sort()
  }

  /** Returns undefined if the file is missing, edited or invalid. */
  readAttempt(id: string, name: string): ClassAttempt | undefined {
    const { text = '', data } = this.#load(join(getAttemptsFolder(id), name)) ?? {}
    // Parsing would drop the fields of a saved report that the schema lacks.
    if (!isAttemptFile(data)) return undefined
    const json = text.slice(text.indexOf(attemptKey) + attemptKey.length, -1)
    return hash('sha256', json) === data.sha256 ? data.attempt : undefined
  }

  readHistory({ ids, entries }: ClassLearner, manifest: ClassManifest): AttemptHistory {
    const history: AttemptHistory = { attempts: [], withdrawn: [], damagedTasks: [] }
    for (const id of new Set(entries.map((entry) => entry.id)))
      for (const name of this.listAttempts(id, manifest)) {
        const attempt = this.readAttempt(id, name)
        if (!attempt) history.damagedTasks.push(name.slice(0, name.indexOf('_')))
        // In another folder, a group may have the same ID, or other members.
        else if (entries.some((entry) => entry.id === id && entry.source === attempt.source))
          history[isWithdrawn(attempt, manifest.maps ?? [], ids) ? 'withdrawn' : 'attempts'].push(
            withholdZero(attempt),
          )
      }
    return history
  }

  /** A learner's intact attempts at one task. */
  readAttempts({ learner, task }: Pick<ClassAttempt, 'learner' | 'task'>): ClassAttempt[] {
    return this.listAttempts(learner)
      .filter((name) => name.startsWith(`${task}_`))
      .flatMap((name) => this.readAttempt(learner, name) ?? [])
  }

  /** Saves an attempt as the latest from its folder. A grade is never replaced by a failure to grade the same files. */
  addAttempt(attempt: Omit<ClassAttempt, 'revision'>): void {
    const { learner, source } = attempt
    const name = getAttemptName(attempt)
    const earlier = this.readAttempts(attempt)
    const saved = earlier.find((other) => getAttemptName(other) === name)
    const revisions = earlier
      .filter((other) => other !== saved && other.source === source)
      .map(({ revision }) => revision + 1)
    // A late upload of another file, or of the same program, doesn't make the program late.
    const wasOnTime = earlier.some((other) => hasSameContents(other, attempt) && !other.isLate)
    const kept = saved?.outcome.kind === 'graded' && attempt.outcome.kind !== 'graded' ? saved : attempt
    const json = JSON.stringify({
      ...kept,
      // An attempt that needed no map must outlive a row that names the same program.
      mappedFiles: saved && saved.mappedFiles === undefined ? undefined : attempt.mappedFiles,
      intake: attempt.intake,
      isLate: kept.isLate && !wasOnTime,
      revision: Math.max(0, ...revisions),
    })
    if (json === JSON.stringify(saved)) return
    const file = this.startFile(join(getAttemptsFolder(learner), name), addChecksum(json))
    withDiskErrors(this.path, () => ensureFolder(join(this.path, getAttemptsFolder(learner))))
    file.commit()
  }

  /** Throws a UserError if the file is damaged, because going on would erase the teacher's grades. */
  readTypedCells(): TypedCells {
    const path = join(this.path, typedCellsFile)
    if (!existsSync(path)) return new TypedCells([])
    const saved = typedCellsSchema.safeParse(this.#load(typedCellsFile)?.data).data
    if (saved) return new TypedCells(saved.cells, saved.columns)
    throw new UserError(
      'damaged-typed-grades',
      `${path} is damaged. Delete it, and run the command again to read your typed grades from ${gradebookFile}.`,
    )
  }

  saveTypedCells({ all: cells, columns }: TypedCells): void {
    if (cells.length + columns.length === 0 && !existsSync(join(this.path, typedCellsFile))) return
    this.write(typedCellsFile, JSON.stringify({ format: reportFormat, cells, columns }))
  }

  /** Returns undefined unless the file holds JSON. Throws a UserError if it's too large, or its format is newer than ours. */
  #load(name: string): { text: string; data: unknown } | undefined {
    const path = join(this.path, name)
    checkFileSize(path, maxJsonMb, 'Split the class, and grade each part into a new folder with --report.')
    try {
      const text = readBounded(path, maxJsonMb * 2 ** 20).toString()
      return { text, data: upgradeReportFile(JSON.parse(text), path) }
    } catch (error) {
      if (error instanceof UserError) throw error
      return undefined
    }
  }

  write(name: string, contents: string | Buffer): void {
    this.startFile(name, contents).commit()
  }

  startFile(name: string, start: string | Buffer): PendingFile {
    const file = join(this.path, name)
    const temporary = this.#getStagingPath(name)
    this.#change(file, () => writeFileSync(temporary, start))
    return {
      append: (text) => this.#change(file, () => appendFileSync(temporary, text)),
      overwriteStart: (text) => this.#change(file, () => writeFileSync(temporary, text, { flag: 'r+' })),
      commit: () => this.#change(file, () => renameSync(temporary, file)),
    }
  }

  #getStagingPath(name: string): string {
    return join(this.#staging, `${transientPrefix}${hash('sha256', name).slice(0, 16)}.tmp`)
  }

  #change(file: string, action: () => void): void {
    try {
      withDiskErrors(file, action)
    } catch (error) {
      if (existsSync(this.#staging)) throw error
      throw new UserError(
        'lock-lost',
        `Can't write to ${this.path}: this run lost its lock, ` +
          "which happens if another run starts while it's suspended. " +
          'Run the command again to resume.',
        3,
      )
    }
  }
}

/** Splits a large class's results table into pages. Returns none if the table fits in index.html. */
export function listResultsPages<Learner>(learners: Learner[]): { file: string; learners: Learner[] }[] {
  if (learners.length <= maxLearnersPerPage) return []
  return chunk(learners, maxLearnersPerPage).map((page, index) => ({
    // No learner's page has an underscore in its name.
    file: `results_${index + 1}.html`,
    learners: page,
  }))
}

const attemptKey = '"attempt":'
const addChecksum = (json: string): string =>
  `{"format":"${reportFormat}","sha256":"${hash('sha256', json)}",${attemptKey}${json}}`
const isAttemptFile = (data: unknown): data is AttemptFile => attemptFileSchema.safeParse(data).success

export const getAttemptsFolder = (id: string) => join('graded', toFileName(id))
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
  return `${slug.slice(0, 60) || 'learner'}-${hash('sha256', learner).slice(0, 20)}`
}

/** Names the file for Moodle to import after its worksheet. A shard has only some of the grades, so it has none. */
export function listMoodleFiles({ worksheets = [], shard }: ClassManifest): Map<Worksheet, string> {
  // A new worksheet goes last, so each keeps its number.
  return new Map(
    worksheets.flatMap((sheet, index) => {
      const stem = sheet.name.replace(/\.\w+$/, '').replace(/[^\p{L}\d.]+/gu, '-')
      return shard || !sheet.headings ? [] : [[sheet, `moodle-${index + 1}-${stem.slice(0, 60)}.csv`]]
    }),
  )
}

/** Names each task's file for Canvas to import. Any class that isn't from Moodle may keep its grades there. */
export function listCanvasFiles({ tasks, entries, shard }: ClassManifest): Map<ClassTask, string> {
  if (shard || entries.every(({ account }) => account?.platform === 'moodle')) return new Map()
  return new Map(tasks.map((entry) => [entry, `canvas-${entry.task}.csv`]))
}

function listOutputs(manifest: ClassManifest): Set<string> {
  const learners = listLearners(manifest)
  const pages = [
    ...learners.map(({ name }) => pageFile(name)),
    ...listResultsPages(learners).map(({ file }) => file),
  ]
  const imports = [...listMoodleFiles(manifest).values(), ...listCanvasFiles(manifest).values()]
  return new Set([manifestFile, ...summaryFiles, ...pages, ...imports])
}
