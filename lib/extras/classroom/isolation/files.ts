import { opendirSync, type PathLike, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { formatNumber } from '../../../common/format.ts'
import { UserError } from '../../../common/user-error.ts'
import { ignoreDiskError } from '../../../course/workspace/disk-error.ts'

/** Limits on one learner's submission. */
export const submissionLimits = { fileBytes: 4 * 2 ** 20, totalBytes: 64 * 2 ** 20, files: 10_000 }

const maxPathLength = 512
const maxPathDepth = 32

export const submissionLimitsText =
  `${submissionLimits.fileBytes / 2 ** 20} MB for a file, ${submissionLimits.totalBytes / 2 ** 20} MB in total, ` +
  `${formatNumber(submissionLimits.files)} files, and paths of ${maxPathLength} characters and ${maxPathDepth} levels`

/** For a path inside a submission. Every operation on a file takes longer with each folder above it. */
export function isPathTooLong(relativePath: string): boolean {
  return relativePath.length > maxPathLength || relativePath.split(/[\\/]/).length > maxPathDepth
}

/** How many names one pass over a submission may read, including those that it then leaves out. */
export const maxListedNames = 50_000

/** Whether `file` is `folder` or lies below it. Compares the paths as written, without following symlinks. */
export function isWithin(folder: string, file: string): boolean {
  const relative = path.relative(folder, file)
  return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative)
}

/** Reads a regular file of bounded size. Otherwise throws an Error whose message gives the reason but no path. */
export function readBounded(file: PathLike, maxBytes = submissionLimits.fileBytes): Buffer {
  const stats = hidePath(() => statSync(file))
  if (!stats.isFile()) throw new Error('not a regular file')
  if (stats.size > maxBytes) throw new Error(`larger than ${maxBytes / 2 ** 20} MB`)
  return hidePath(() => readFileSync(file))
}

/** For the teacher's own files. Throws a UserError if `file` exists and is too large. */
export function checkFileSize(file: string, maxMb: number, advice: string): void {
  if ((ignoreDiskError(() => statSync(file).size) ?? 0) > maxMb * 2 ** 20)
    throw new UserError('input-too-large', `${file} is larger than the limit of ${maxMb} MB. ${advice}`)
}

/** Returns a folder's names in byte order, or undefined as soon as there are more than `maxCount`. Throws if it's unreadable. */
export function listBounded(folder: PathLike, maxCount: number): Buffer[] | undefined {
  // Node.js supports this encoding here, but its type declarations don't.
  using directory = opendirSync(folder, { encoding: 'buffer' as BufferEncoding })
  const names: Buffer[] = []
  for (let entry = directory.readSync(); entry !== null; entry = directory.readSync()) {
    if (names.length >= maxCount) return undefined
    names.push(Buffer.from(entry.name))
  }
  return names.sort(Buffer.compare)
}

function hidePath<Result>(access: () => Result): Result {
  try {
    return access()
  } catch (error) {
    throw new Error(`unreadable (${(error as NodeJS.ErrnoException).code})`)
  }
}

/** For "a/b.ts", returns "a" and "a/b.ts". */
export function listPrefixes(path: string): string[] {
  return [...path.matchAll(/\/|$/g)].map(({ index }) => path.slice(0, index))
}
