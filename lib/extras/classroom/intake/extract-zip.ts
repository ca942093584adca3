import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { inflateRawSync } from 'node:zlib'
import yauzl, { type Entry, type ZipFile } from 'yauzl'
import { createDiskFullError, getErrorCode } from '../../../course/workspace/disk-error.ts'
import { isPathTooLong, listPrefixes, readBounded } from '../isolation/files.ts'
import type { SkippedFile } from '../records/skipped.ts'

/** The remaining quota. Shared by all of a learner's archives, and decremented as they are extracted. `files` includes folders. */
export type ExtractionBudget = {
  fileBytes: number
  totalBytes: number
  files: number
  /** The size of the archives themselves. */
  archiveBytes: number
  /** How many entries may still be listed, and the total size of their headers. */
  entries: number
  headerBytes: number
}

/**
 * Extracts the regular files of a zip archive into `folder`, and returns the entries it left out. Returns undefined if
 * the archive is corrupt, encrypted or too large, misstates a size, or has too many entries or a duplicate, absolute or `..` path.
 * Throws a UserError if the disk is full.
 */
export async function extractZip(
  archive: string,
  folder: string,
  budget: ExtractionBudget,
): Promise<SkippedFile[] | undefined> {
  try {
    // Reading from a file, yauzl passes an archive's offsets to `fs.read` in callbacks, where an error ends the process.
    const archiveBytes = readBounded(archive, budget.archiveBytes)
    budget.archiveBytes -= archiveBytes.length
    const zip = await yauzl.fromBufferPromise(archiveBytes)
    const entries = await listEntries(zip, budget)
    if (entries === undefined) return undefined
    const skipped: SkippedFile[] = []
    const createdFolders = new Set<string>()
    // The learner's own files get the budget first.
    for (const entry of entries.sort((a, b) => Number(isGenerated(a)) - Number(isGenerated(b)))) {
      const path = entry.fileName
      const bytes = Math.max(entry.uncompressedSize, entry.compressedSize)
      // Extraction ignores the archive's directory entries, and creates only the folders that hold a file.
      const parents = listPrefixes(path).slice(0, -1)
      const folders = parents.filter((name) => !createdFolders.has(name))
      const totalBytes = bytes + folders.length * folderBytes
      const fits =
        bytes <= budget.fileBytes && totalBytes <= budget.totalBytes && folders.length < budget.files
      if (fits && !isSymlink(entry)) {
        budget.totalBytes -= totalBytes
        budget.files -= 1 + folders.length
        for (const name of folders) createdFolders.add(name)
        const target = join(folder, path)
        mkdirSync(dirname(target), { recursive: true })
        writeFileSync(target, await readEntry(zip, entry), { flag: 'wx' })
      } else if (!isGenerated(entry)) skipped.push({ path, reason: fits ? 'symlink' : 'too-large' })
    }
    return skipped
  } catch (error) {
    if (getErrorCode(error) === 'ENOSPC') throw createDiskFullError(folder)
    return undefined
  }
}

/** Inflates in one step, because a stream can fail after its reader has left. Throws if the entry is invalid. */
async function readEntry(zip: ZipFile, entry: Entry): Promise<Buffer> {
  if (!entry.canDecodeFileData()) throw new Error('unsupported encryption or compression')
  const raw = await buffer(await zip.openReadStreamPromise(entry, { decodeFileData: false }))
  const isStored = entry.compressionMethod === 0 || raw.length === 0
  const contents = isStored ? raw : inflateRawSync(raw, { maxOutputLength: entry.uncompressedSize + 1 })
  if (contents.length !== entry.uncompressedSize) throw new Error('wrong size')
  return contents
}

/** Lists the files, or returns undefined at the first entry that exceeds a limit. */
async function listEntries(zip: ZipFile, budget: ExtractionBudget): Promise<Entry[] | undefined> {
  if (zip.entryCount > budget.entries) return undefined
  const entries: Entry[] = []
  for await (const entry of zip.eachEntry()) {
    const path = entry.fileName
    budget.entries--
    budget.headerBytes -= entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength
    // An extra field takes four bytes in the archive, but far more once it's parsed.
    if (budget.headerBytes < 0 || entry.extraFields.length > maxExtraFields) return undefined
    if (isPathTooLong(path)) return undefined
    if (!path.endsWith('/')) entries.push(entry)
  }
  return entries
}

/** A folder takes one disk block. */
const folderBytes = 4096
const maxExtraFields = 16
const isGenerated = ({ fileName }: Entry) => /(^|\/)(node_modules|\.git|__MACOSX)\//.test(fileName)
/** The top four bits hold the Unix file type. */
const isSymlink = (entry: Entry) => entry.externalFileAttributes >>> 28 === 0o12
