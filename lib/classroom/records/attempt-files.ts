import { createHash } from 'node:crypto'
import type { SubmissionDigest } from '../../runtime/isolation/private-copy.ts'
import type { ClassAttempt } from './records.ts'

export type AttemptFiles = Pick<ClassAttempt, 'filesHash' | 'submissionHash' | 'loadedFiles'>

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
  return { filesHash: hashJson([files, path]), submissionHash, loadedFiles: files.map(([name]) => name) }
}

/** Whether `attempt` is known, without a build, to be a grade of this program. */
export function isGradeOf(attempt: ClassAttempt, digest: SubmissionDigest, path: string): boolean {
  if (attempt.outcome.kind !== 'graded') return false
  const current = identifyFiles(digest, path, attempt.loadedFiles)
  if (current.submissionHash === getSubmissionHash(attempt)) return true
  // A new file can fix a failure, by joining a Go package or changing how an import resolves.
  return attempt.outcome.report.verdict === 'passed' && current.filesHash === attempt.filesHash
}

export function isSameProgram(a: ClassAttempt, b: ClassAttempt): boolean {
  if (a.filesHash === b.filesHash || getSubmissionHash(a) === getSubmissionHash(b)) return true
  // Version 1.0.0 didn't hash the loaded files, but it did hash the code that was built from them.
  return (
    (a.submissionHash === undefined || b.submissionHash === undefined) &&
    a.seed !== b.seed &&
    a.outcome.kind === 'graded' &&
    b.outcome.kind === 'graded' &&
    a.outcome.report.file === b.outcome.report.file &&
    a.outcome.report.programHash === b.outcome.report.programHash
  )
}

const getSubmissionHash = ({ submissionHash, filesHash }: AttemptFiles) => submissionHash ?? filesHash
/** On macOS and Windows, an import may spell a file's name differently. */
const normalizeName = (name: string) => name.replaceAll('\\', '/').normalize().toLowerCase()
const hashJson = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex')
