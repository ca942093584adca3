import { isUtf8 } from 'node:buffer'
import { lstatSync, mkdirSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { createDiskFullError, getErrorCode, withDiskErrors } from '../../../course/workspace/disk-error.ts'
import {
  isPathTooLong,
  listBounded,
  maxListedNames,
  readBounded,
  submissionLimits,
} from '../isolation/files.ts'
import type { SkippedFile, SkipReason } from '../records/skipped.ts'
import { describeUnsupported } from '../records/unsupported.ts'
import { formatFileName } from './export-names.ts'
import { extractZip } from './extract-zip.ts'

export type SubmittedFile = {
  /** Relative to the class folder, for display. */
  path: string
  /** The path as the learner wrote it, which identifies the task. */
  name: string
  /** Its real path, which is in a temporary folder if it was copied or extracted. */
  file: string
  /** The folder that it may import from. It holds only this learner's files. */
  root: string
  isArchived?: true
  /** A second name for a file. It can be imported, but is never graded. */
  isAlias?: true
}

export type NamedFile = Pick<SubmittedFile, 'path' | 'name' | 'file'>

/** A file or folder on disk. `location` is a Buffer because file names needn't be UTF-8. */
export type DiskEntry = Pick<SubmittedFile, 'path' | 'name' | 'isAlias'> & { location: Buffer }

/**
 * Collects one learner's files. A file that can't be used is recorded in `skipped`; only a full disk throws. The limits
 * count work instead of time, so that every machine finds the same files.
 */
export class Inventory {
  readonly files: SubmittedFile[] = []
  readonly skipped: SkippedFile[] = []
  /** Hidden and superseded files. They're never graded, but may be the learner's real work. */
  readonly setAside: NamedFile[] = []
  readonly #budget = {
    ...submissionLimits,
    archiveBytes: 4 * submissionLimits.totalBytes,
    entries: 50_000,
    headerBytes: 16 * 2 ** 20,
  }
  #namesLeft = maxListedNames
  #hiddenNamesLeft = 2000
  #archivesLeft = 100
  readonly #tempFolder: string

  constructor(tempFolder: string) {
    this.#tempFolder = tempFolder
  }

  addFolder(folder: DiskEntry): void {
    const entries = this.#walk(folder)
    // Compilers only accept UTF-8 paths.
    if (entries.every(({ location }) => isUtf8(location)))
      this.#addInPlace(entries, folder.location.toString())
    else this.addCopies(entries)
  }

  /** Copies files into a new folder, which separates them from other learners' files and restores their names. */
  addCopies(entries: DiskEntry[]): void {
    if (entries.length === 0) return
    const root = this.#createFolder()
    for (const { location, ...entry } of entries.flatMap((entry) => this.#walk(entry))) {
      const file = join(root, entry.name)
      // Each part of the path may need a new folder.
      this.#budget.files -= entry.name.split('/').length
      if (this.#budget.files < 0) {
        this.#skip(entry.path, 'too-large')
        continue
      }
      try {
        const bytes = readBounded(location, this.#budget.totalBytes)
        this.#budget.totalBytes -= bytes.length
        mkdirSync(dirname(file), { recursive: true })
        writeFileSync(file, bytes, { flag: 'wx' })
        this.files.push({ ...entry, file, root })
      } catch (error) {
        if (getErrorCode(error) === 'ENOSPC') throw createDiskFullError(root)
        const isSuperseded = getErrorCode(error) === 'EEXIST'
        if (isSuperseded) this.setAside.push({ ...entry, file: location.toString() })
        this.#skip(entry.path, isSuperseded ? 'superseded' : 'unreadable')
      }
    }
  }

  /** Replaces each zip archive with its contents. Nested archives stay packed. */
  async extractArchives(): Promise<void> {
    const archives: SubmittedFile[] = []
    for (const file of this.files.splice(0)) {
      if (!isZip(file.name)) this.files.push(file)
      else if (this.#archivesLeft-- > 0) archives.push(file)
      else this.#skip(file.path, 'too-large')
    }
    for (const archive of archives) {
      const root = this.#createFolder()
      const skipped = await extractZip(archive.file, root, this.#budget)
      if (skipped === undefined) {
        this.#skip(archive.path, 'bad-archive')
        continue
      }
      for (const { path, reason } of skipped)
        this.#skip(`${archive.path}/${formatFileName(Buffer.from(path))}`, reason)
      // An archive whose files were all skipped isn't empty.
      if (skipped.length > 0 && readdirSync(root).length === 0) continue
      const entries = this.#walk({ path: archive.path, name: archive.name, location: Buffer.from(root) })
      this.#addInPlace(entries, root, { isArchived: true })
    }
  }

  #addInPlace(entries: DiskEntry[], root: string, flags: Pick<SubmittedFile, 'isArchived'> = {}): void {
    for (const { location, ...entry } of entries)
      this.files.push({ ...entry, ...flags, file: location.toString(), root })
  }

  /** Lists the regular files at or below an entry, breadth first. Never follows symlinks. */
  #walk(start: DiskEntry): DiskEntry[] {
    const files: DiskEntry[] = []
    const queue = [start]
    for (const entry of queue) {
      try {
        const stats = lstatSync(entry.location)
        const maxBytes = isZip(entry.name) ? submissionLimits.totalBytes : submissionLimits.fileBytes
        if (isPathTooLong(entry.name.slice(start.name.length + 1))) this.#skip(entry.path, 'too-large')
        else if (stats.isDirectory())
          queue.push(...this.#listChildren(entry, submissionLimits.files - queue.length))
        else if (!stats.isFile()) this.#skip(entry.path, stats.isSymbolicLink() ? 'symlink' : 'special-file')
        else if (stats.size > maxBytes) this.#skip(entry.path, 'too-large')
        else files.push(entry)
      } catch {
        this.#skip(entry.path, 'unreadable')
      }
    }
    return files
  }

  #listChildren(folder: DiskEntry, room: number): DiskEntry[] {
    const maxCount = Math.min(room, this.#namesLeft)
    const names = listBounded(folder.location, maxCount)
    this.#namesLeft -= names?.length ?? maxCount
    if (names === undefined) return this.#skip(folder.path, 'too-large')
    const children = locateNames(folder.location, names).flatMap(({ name, location }) => {
      const path = `${folder.path}/${name}`
      const reason = findIgnoreReason(name)
      const child = { path, name: `${folder.name}/${name}`, location }
      if (reason === undefined) return [child]
      this.#searchIgnored(child)
      return this.#skip(path, reason)
    })
    // The folder "." is the learner's own, which a platform or the teacher may have created.
    return children.length === 0 && folder.name !== '.' ? this.#skip(folder.path, 'empty-folder') : children
  }

  /** Has its own limit, so that a tool's cache can't crowd out the learner's files. */
  #searchIgnored(start: DiskEntry): void {
    const queue = [start]
    for (const { path, name, location } of queue) {
      try {
        const stats = lstatSync(location)
        if (stats.isFile() && !name.includes('/._'))
          this.setAside.push({ path, name, file: location.toString() })
        if (!stats.isDirectory() || toolFolder.test(name) || isPathTooLong(name)) continue
        const names = listBounded(location, this.#hiddenNamesLeft)
        this.#hiddenNamesLeft -= names?.length ?? this.#hiddenNamesLeft
        for (const child of locateNames(location, names ?? []))
          queue.push({ ...child, path: `${path}/${child.name}`, name: `${name}/${child.name}` })
      } catch {
        this.#skip(path, 'unreadable')
      }
    }
  }

  #skip(path: string, reason: SkipReason): [] {
    this.skipped.push({ path, reason })
    return []
  }

  #createFolder(): string {
    return withDiskErrors(this.#tempFolder, () => mkdtempSync(join(this.#tempFolder, 'submission-')))
  }
}

/** Only tools write to these folders, and many hold other people's programs. */
const toolFolder = /\/(\.git|\.venv|\.yarn|\.workbench\/(link|runs|tmp|types)|node_modules\/[^/]+)$/

export function locateNames(folder: Buffer, names: Buffer[]) {
  return names.map((name) => ({
    name: formatFileName(name),
    location: Buffer.concat([folder, Buffer.from(sep), name]),
  }))
}

export function findIgnoreReason(name: string): SkipReason | undefined {
  if (name === 'node_modules') return 'packages'
  return name.startsWith('.') || name === '__MACOSX' ? 'hidden' : undefined
}

export const isZip = (name: string) => /\.zip$/i.test(name)
export const isProgram = (name: string) =>
  /\.([cm]?[jt]s|go)$/i.test(name) && !/(\.d\.[cm]?ts|_test\.go)$/i.test(name)
export const stripExtension = (name: string) =>
  name.replace(describeUnsupported(name) ? /(\.tar)?\.\w+$/i : /\.([cm]?[jt]s|go)$/i, '')
