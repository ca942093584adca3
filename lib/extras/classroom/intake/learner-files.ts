import { mkdtempSync, realpathSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { attempt } from 'es-toolkit/util'
import { groupBy } from '../../../common/collections.ts'
import type { Task } from '../../../course/track/task.ts'
import { withDiskErrors } from '../../../course/workspace/disk-error.ts'
import { isWithin, listPrefixes } from '../isolation/files.ts'
import type { SkippedFile } from '../records/skipped.ts'
import { Inventory, type NamedFile, type SubmittedFile } from './inventory.ts'
import { type MappingRow, normalizeMappedPath } from './mapping.ts'
import { type Roster, type RosterEntry, unpackUploads } from './roster.ts'

export type LearnerFiles = {
  files: SubmittedFile[]
  skipped: SkippedFile[]
  setAside: NamedFile[]
  /** The files that `--map` assigns to tasks. */
  mapped?: Map<Task, SubmittedFile[]>
  /** Deletes everything that was unpacked. */
  close(): Promise<void>
}

/** Opens learners' files on demand, so that only the learners being graded take up memory and temporary space. */
export class LearnerOpener {
  readonly #folder: string
  readonly #tempFolder: string
  readonly #ownersByUpload: Map<string, RosterEntry>
  readonly #rowsByLearner: Map<string, MappingRow[]>
  /** Has each row under its file, and under every folder around that file. */
  readonly #rowsByPrefix: Map<string, MappingRow[]>

  constructor({ learners }: Roster, mapping: MappingRow[], folder: string, tempFolder: string) {
    const rows = mapping.map((row) => ({ ...row, file: normalizeMappedPath(folder, row.file) }))
    const prefixed = rows.flatMap((row) => listPrefixes(row.file).map((prefix) => ({ ...row, prefix })))
    this.#folder = folder
    this.#tempFolder = tempFolder
    this.#ownersByUpload = new Map(
      learners.flatMap((owner) => owner.uploads.map(({ path }) => [path, owner])),
    )
    this.#rowsByLearner = groupBy(rows, ({ learner }) => learner)
    this.#rowsByPrefix = groupBy(prefixed, ({ prefix }) => prefix)
  }

  /** Throws a UserError if the temporary folder is full. */
  async open(learner: RosterEntry): Promise<LearnerFiles> {
    const temp = withDiskErrors(this.#tempFolder, () => mkdtempSync(join(this.#tempFolder, 'learner-')))
    const own = await unpackUploads(learner, temp)
    const unpacked = new Map([[learner, own]])
    const opened: LearnerFiles = {
      files: own.files,
      skipped: own.skipped,
      setAside: own.setAside,
      close: () => rm(temp, { recursive: true, force: true, maxRetries: 3 }),
    }
    for (const row of this.#rowsByLearner.get(learner.name) ?? []) {
      const { files, skipped } = this.#assign(row, await this.#listNearbyFiles(row, unpacked, temp), temp)
      opened.skipped = [...skipped, ...opened.skipped]
      opened.mapped ??= new Map()
      opened.mapped.set(row.task, [...(opened.mapped.get(row.task) ?? []), ...files])
    }
    return opened
  }

  async #listNearbyFiles(
    row: MappingRow,
    unpacked: Map<RosterEntry, Inventory>,
    temp: string,
  ): Promise<SubmittedFile[]> {
    const [upload = '', ...inner] = listPrefixes(row.file)
    const owner = this.#ownersByUpload.get(upload)
    if (owner === undefined) return []
    // In a folder that learners share, one learner's files must not use up another's limits.
    const path = this.#isShared(upload, row) && inner.find((prefix) => !this.#isShared(prefix, row))
    const file = join(this.#folder, row.file)
    if (path && attempt(() => realpathSync.native(file))[1] === file) {
      const part = new Inventory(temp)
      const entry = { path, name: basename(path), location: Buffer.from(join(this.#folder, path)) }
      if (path === row.file) part.addCopies([entry])
      else part.addFolder(entry)
      return part.files
    }
    const inventory = unpacked.get(owner) ?? (await unpackUploads(owner, temp))
    unpacked.set(owner, inventory)
    return inventory.files
  }

  #assign(row: MappingRow, nearby: SubmittedFile[], temp: string): Inventory {
    const path = row.file
    const found = nearby.find((file) => file.path === path)
    const othersFiles = nearby.filter((file) => this.#isShared(file.path, row)).map(({ file }) => file)
    const root = found && findPrivateRoot(found, othersFiles)
    const inventory = new Inventory(temp)
    // The teacher may name a file outside the class folder. Inside it, an unlisted path may cross a learner's symlink.
    const location = found?.file ?? resolve(this.#folder, path)
    if (found && root) inventory.files.push({ ...found, root })
    else if (found || !isWithin(this.#folder, location))
      inventory.addCopies([{ path, name: basename(location), location: Buffer.from(location) }])
    else inventory.skipped.push({ path, reason: 'not-found' })
    return inventory
  }

  /** Whether a different file at or below `path` is mapped to another learner. */
  #isShared(path: string, { learner, file }: MappingRow): boolean {
    const rows = this.#rowsByPrefix.get(path) ?? []
    return rows.some((other) => other.learner !== learner && other.file !== file)
  }
}

/** The outermost folder around a file that holds nothing mapped to another learner. */
function findPrivateRoot({ file, root }: SubmittedFile, othersFiles: string[]): string | undefined {
  let outermost: string | undefined
  for (let folder = dirname(file); isWithin(root, folder); folder = dirname(folder))
    if (!othersFiles.some((other) => isWithin(folder, other))) outermost = folder
  return outermost
}
