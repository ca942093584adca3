import { isUtf8 } from 'node:buffer'
import { lstatSync } from 'node:fs'
import { basename } from 'node:path'
import { isGoFile } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { withDiskErrors } from '../../../course/workspace/disk-error.ts'
import { listBounded } from '../isolation/files.ts'
import type { ClassEntry } from '../records/records.ts'
import type { SkippedFile } from '../records/skipped.ts'
import { describeUnsupported } from '../records/unsupported.ts'
import {
  detectScheme,
  type ExportName,
  findClassroomPrefix,
  identifyLearner,
  type NamingChoice,
  type NamingScheme,
  parseExportName,
  stripResubmissionSuffix,
} from './export-names.ts'
import {
  type DiskEntry,
  findIgnoreReason,
  Inventory,
  isProgram,
  isZip,
  locateNames,
  stripExtension,
} from './inventory.ts'
import { assignUniqueNames, describeAmbiguity } from './learners.ts'

/** `name` is unique in the class folder, for `--map`: learners who share a `displayName` get their user ID appended. */
export type RosterEntry = Pick<ClassEntry, 'id' | 'name' | 'account' | 'prefix'> & {
  displayName: string
  /** The learner's entries in the class folder. Empty for a learner that only `--map` names. */
  uploads: Upload[]
}

/** `skipped` holds the files that belong to no learner. */
export type Roster = { scheme: NamingScheme; learners: RosterEntry[]; skipped: SkippedFile[] }

/** Whether a folder has an entry for each learner, or is itself one learner's submission. */
export type FolderLayout = 'class' | 'submission'

type Upload = ExportName & { path: string; location: Buffer; isFolder: boolean }

/**
 * Reads a class export from Classroom 50, Moodle or Canvas, or a hand-made folder with one entry per learner.
 * It reads only the top-level names. Both paths must be real paths. `known` are the report's entries so far.
 */
export function readRoster(
  folder: string,
  reportFolder: string,
  layout: FolderLayout = 'class',
  known: ClassEntry[] = [],
  naming?: NamingChoice,
): Roster {
  const skipped: SkippedFile[] = []
  const entries = withDiskErrors(folder, () =>
    listTopLevel(folder, layout).flatMap(({ name, location }) => {
      // A learner's name may start with a dot, but "._" marks macOS metadata.
      const reason = parseExportName(name) && !name.startsWith('._') ? undefined : findIgnoreReason(name)
      if (reason !== undefined) skipped.push({ path: name, reason })
      if (reason !== undefined || location.toString() === reportFolder) return []
      const stats = lstatSync(location)
      if (!stats.isFile() || parseExportName(name) || isProgram(name) || describeUnsupported(name))
        return [{ path: name, location, stats }]
      skipped.push({ path: name, reason: 'no-learner' })
      return []
    }),
  )
  const folderNames = entries.filter(({ stats }) => stats.isDirectory()).map(({ path }) => path)
  const prefix = findClassroomPrefix(basename(folder), folderNames)
  const scheme = detectScheme(
    entries.map(({ path }) => path),
    basename(folder),
    known,
    naming,
  )

  const learners = new Map<string, RosterEntry>()
  for (const { path, location, stats } of entries) {
    const isFolder = stats.isDirectory()
    const exported = scheme === 'plain' ? undefined : parseExportName(path, scheme)
    const learner = isFolder ? path.slice(prefix.length) : stripExtension(path)
    const upload = { learner, uploadName: path, ...exported, path, location, isFolder }
    const identity = identifyLearner(upload)
    // A percent-encoded name could equal another learner's literal name.
    const isEncoded = !isUtf8(location) || basename(location.toString()) !== path
    const id = !exported && isEncoded ? `percent-encoded:${learner}` : identity.id
    const author = { ...identity, id, name: upload.learner, source: basename(folder) }
    const entry = learners.get(id) ?? {
      ...author,
      displayName: author.name,
      prefix: isFolder ? prefix : '',
      uploads: [],
    }
    if (entry.account && entry.name !== author.name)
      throw describeAmbiguity(
        { ...author, name: entry.name },
        author,
        'If they are, give their files the same name. Otherwise, correct the wrong ID.',
      )
    entry.uploads.push(upload)
    learners.set(id, entry)
  }
  const isClassroom = scheme === 'plain' && prefix !== '' && folderNames.length > 0
  return {
    scheme: isClassroom ? 'classroom' : scheme,
    learners: assignUniqueNames([...learners.values()]),
    skipped,
  }
}

function listTopLevel(folder: string, layout: FolderLayout): { name: string; location: Buffer }[] {
  const location = Buffer.from(folder)
  if (layout === 'submission') return [{ name: 'submission', location }]
  const names = listBounded(location, 100_000)
  if (names) return locateNames(location, names)
  throw new UserError(
    'input-too-large',
    `${folder} has more than the limit of 100,000 files and folders. Give each learner one folder, or split the class.`,
  )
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
    const keepsBoth = name !== uploadName && !isGoFile(name) && !isZip(name)
    return keepsBoth ? [restored, { path, location, name: uploadName, isAlias: true }] : [restored]
  })
}
