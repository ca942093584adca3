import { isUtf8 } from 'node:buffer'
import { lstatSync } from 'node:fs'
import { basename } from 'node:path'
import { groupBy } from '../../common/collections.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import {
  type ExportName,
  findAccount,
  findAmbiguousPrefix,
  findClassroomPrefix,
  isCanvasExport,
  parseExportName,
  stripResubmissionSuffix,
} from './export-names.ts'
import {
  type DiskEntry,
  findIgnoreReason,
  Inventory,
  isProgram,
  isZip,
  listFolder,
  stripExtension,
} from './inventory.ts'
import type { ClassLearner } from './records.ts'
import type { SkippedFile } from './skipped.ts'
import { describeUnsupported } from './unsupported.ts'

/** `name` is unique in the class: learners who share a name get their user ID appended. */
export type RosterEntry = {
  name: string
  account?: ClassLearner['account']
  isLate?: boolean
  /** The learner's entries in the class folder. Empty for a learner that only `--map` names. */
  uploads: Upload[]
}

/** `skipped` holds the files that belong to no learner. */
export type Roster = { learners: RosterEntry[]; skipped: SkippedFile[] }

/** Whether a folder has an entry for each learner, or is itself one learner's submission. */
export type FolderLayout = 'class' | 'submission'

type Upload = ExportName & { path: string; location: Buffer; isFolder: boolean }

/**
 * Reads a class export from Classroom 50, Moodle or Canvas, or a hand-made folder with one entry per learner.
 * It reads only the top-level names. Both paths must be real paths.
 */
export function readRoster(folder: string, reportFolder: string, layout: FolderLayout = 'class'): Roster {
  const skipped: SkippedFile[] = []
  const entries = withDiskErrors(folder, () =>
    listTopLevel(folder, layout).flatMap(({ name, location }) => {
      // A learner's name may start with a dot, but "._" marks macOS metadata.
      const reason = parseExportName(name) && !name.startsWith('._') ? undefined : findIgnoreReason(name)
      if (reason !== undefined) skipped.push({ path: name, reason })
      if (reason !== undefined || location.toString() === reportFolder) return []
      return [{ path: name, location, stats: lstatSync(location) }]
    }),
  )
  const folderNames = entries.filter(({ stats }) => stats.isDirectory()).map(({ path }) => path)
  const prefix = findClassroomPrefix(basename(folder), folderNames)
  const prefersCanvas = isCanvasExport(entries.map(({ path }) => path))

  const uploadsByLearner = new Map<string, Upload[]>()
  for (const { path, location, stats } of entries) {
    const isFolder = stats.isDirectory()
    const exported = parseExportName(path, prefersCanvas)
    if (
      exported === undefined &&
      stats.isFile() &&
      !isProgram(path) &&
      !isZip(path) &&
      !describeUnsupported(path)
    ) {
      skipped.push({ path, reason: 'no-learner' })
      continue
    }
    const learner = isFolder ? path.slice(prefix.length) : stripExtension(path)
    // A percent-encoded name could equal another learner's literal name.
    const isEncoded = !isUtf8(location) || basename(location.toString()) !== path
    // The user ID alone isn't enough, because a file name can imitate one.
    const key =
      (exported && findAmbiguousPrefix(exported)) ??
      JSON.stringify([
        exported?.learner ?? learner,
        exported?.platform,
        exported?.userId,
        !exported && isEncoded,
      ])
    const upload = { learner, uploadName: path, ...exported, path, location, isFolder }
    const uploads = uploadsByLearner.get(key) ?? []
    uploads.push(upload)
    uploadsByLearner.set(key, uploads)
  }

  const groups = [...uploadsByLearner.values()]
  const names = assignUniqueNames(groups.map(([first]) => first as Upload))
  const learners = groups.map((uploads, index) => ({
    name: names[index] as string,
    account: findAccount(uploads[0] as Upload),
    isLate: uploads.some(({ isLate }) => isLate),
    uploads,
  }))
  return { learners, skipped }
}

function listTopLevel(folder: string, layout: FolderLayout): { name: string; location: Buffer }[] {
  const location = Buffer.from(folder)
  return layout === 'class' ? listFolder(location) : [{ name: 'submission', location }]
}

/** Lists one learner's files. Loose files and archives are unpacked into `tempFolder`, which must be a real path. */
export async function unpackUploads({ uploads }: RosterEntry, tempFolder: string): Promise<Inventory> {
  const inventory = new Inventory(tempFolder)
  for (const { isFolder, path, location } of uploads)
    if (isFolder) inventory.addFolder({ path, name: '.', location })
  inventory.addCopies(restoreNames(uploads.filter(({ isFolder }) => !isFolder)))
  await inventory.extractArchives()
  return inventory
}

function assignUniqueNames(authors: ExportName[]): string[] {
  const names = new Set<string>()
  const namesakes = groupBy(authors, ({ learner }) => learner)
  for (const { learner, userId } of authors) {
    const isShared = namesakes.get(learner)?.length !== 1
    // The display name "Ada (12)" must not take the place of the Ada whose ID is 12.
    const needsId = isShared || /\(\d+\)$/.test(learner)
    const preferred = needsId && userId !== undefined ? `${learner} (${userId})` : learner
    let name = preferred
    for (let count = 2; names.has(name); count++) name = `${preferred} #${count}`
    names.add(name)
  }
  return [...names]
}

/** Gives loose files their original names, newest upload first, so that imports between them resolve. */
function restoreNames(uploads: Upload[]): DiskEntry[] {
  const newestFirst = uploads.toSorted(
    (a, b) =>
      (b.attachmentId ?? 0) - (a.attachmentId ?? 0) ||
      stripExtension(b.uploadName).localeCompare(stripExtension(a.uploadName), 'en', { numeric: true }),
  )
  return newestFirst.flatMap(({ path, location, uploadName, attachmentId }): DiskEntry[] => {
    const name = attachmentId === undefined ? uploadName : stripResubmissionSuffix(uploadName)
    const restored = { path, location, name }
    // "sha-1.ts" may be a helper's real name, so it's kept too. Go would compile both copies.
    const keepsBoth = name !== uploadName && !name.endsWith('.go') && !isZip(name)
    return keepsBoth ? [restored, { path, location, name: uploadName, isAlias: true }] : [restored]
  })
}
