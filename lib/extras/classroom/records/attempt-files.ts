import { createHash } from 'node:crypto'
import type { SubmissionDigest } from '../isolation/private-copy.ts'
import type { ClassAttempt } from './records.ts'

export type AttemptFiles = Pick<
  ClassAttempt,
  'filesHash' | 'submissionHash' | 'loadedFiles' | 'contentHashes'
>

/**
 * Identifies the program at `path` in the class folder by the files that it loads, or else by its whole submission.
 * `loaded` may come from a hostile worker, so its names only select among the hashes that we took before it started.
 */
export function identifyFiles(digest: SubmissionDigest, path: string, loaded?: string[]): AttemptFiles {
  const submissionHash = hashJson([digest.hash, path])
  if (loaded === undefined) return { filesHash: submissionHash, submissionHash }
  const names = new Set(loaded.map(normalizeName))
  const files = [...digest.files]
    .map(([name, hash]) => [normalizeName(name), hash] as const)
    .filter(([name]) => names.has(name))
  return {
    filesHash: hashJson([files, path]),
    submissionHash,
    loadedFiles: files.map(([name]) => name),
    contentHashes: [...new Set(files.map(([, hash]) => hash))].sort(),
  }
}

/** The current names of the files that an earlier attempt loaded, if they're all still there and include `file`. */
export function recallLoadedFiles(
  earlier: ClassAttempt[],
  digest: SubmissionDigest,
  file: string,
): string[] | undefined {
  const names = new Map(
    [...digest.files].map(([name, hash]) => [hash, hash === digest.files.get(file) ? file : name]),
  )
  return earlier
    .map(({ contentHashes = [] }) => contentHashes.map((hash) => names.get(hash)))
    .find((loaded): loaded is string[] => loaded.includes(file) && !loaded.includes(undefined))
}

export const hasSameContents = (a: AttemptFiles, b: AttemptFiles) =>
  a.contentHashes !== undefined && a.contentHashes.join() === b.contentHashes?.join()

/** Whether `attempt` is known, without a build, to be a grade of this program. */
export function isGradeOf(attempt: ClassAttempt, digest: SubmissionDigest, path: string): boolean {
  if (attempt.outcome.kind !== 'graded') return false
  const current = identifyFiles(digest, path, attempt.loadedFiles)
  if (current.submissionHash === attempt.submissionHash) return true
  // A new file can fix a failure, by joining a Go package or changing how an import resolves.
  return attempt.outcome.report.verdict === 'passed' && current.filesHash === attempt.filesHash
}

export function isSameProgram(a: ClassAttempt, b: ClassAttempt): boolean {
  if (a.filesHash === b.filesHash || a.submissionHash === b.submissionHash) return true
  // Renaming a file can break a program, and that resubmission must not replace a pass with the same seed.
  if (a.seed === b.seed) return false
  if (hasSameContents(a, b)) return true
  // If only one attempt has the hashes of its loaded files, compare the code that was built from them.
  return (
    (a.contentHashes === undefined) !== (b.contentHashes === undefined) &&
    a.outcome.kind === 'graded' &&
    b.outcome.kind === 'graded' &&
    a.outcome.report.programHash === b.outcome.report.programHash
  )
}

/** Grading the same files from the same folder with the same seed is the same attempt, so repeating a run adds none. */
export function getAttemptName(key: Pick<ClassAttempt, 'task' | 'source' | 'filesHash' | 'seed'>): string {
  return `${key.task}_${hashJson([key.source, key.filesHash, key.seed]).slice(0, 20)}.json`
}

/** On macOS and Windows, an import may spell a file's name differently. */
const normalizeName = (name: string) => name.replaceAll('\\', '/').normalize().toLowerCase()
const hashJson = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex')
