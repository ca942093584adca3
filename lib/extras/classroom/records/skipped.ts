import { submissionLimitsText } from '../isolation/files.ts'
import { isDocument } from './unsupported.ts'

/** Why a file wasn't graded, ordered from most to least likely to need the teacher's attention. */
export const skipReasonText = {
  'not-found': 'named by --map, but not a regular file in the class folder',
  unplaced: "needs attention: may be a task's program, but wasn't graded",
  unreadable: "can't be read",
  'too-large': `over a limit: ${submissionLimitsText}`,
  'bad-archive': 'the zip is corrupt, encrypted or too large, or has unsafe paths or too many entries',
  symlink: 'a symbolic link',
  'special-file': 'not a regular file',
  'no-learner': 'not a program, and its name identifies no learner',
  superseded: 'replaced by a later upload',
  unused: 'not chosen for a graded task, and not imported',
  unsupported: 'not a TypeScript, JavaScript or Go program',
  'empty-folder': 'a folder or archive with no visible files',
  stub: 'an unchanged stub',
  hidden: 'hidden or operating system metadata',
  packages: 'installed packages, read only if imported',
  unlisted: 'too many skipped files to list for one learner',
}

export type SkipReason = keyof typeof skipReasonText

export const skipReasons = Object.keys(skipReasonText) as SkipReason[]

/** `path` is relative to the class folder. A skipped folder is listed once, without its contents. */
export type SkippedFile = { path: string; reason: SkipReason; learner?: string | undefined }

/** Whether the skipped file may contain work that we couldn't read, so that a zero could be wrong. */
export function mayHideProgram(
  { path, reason }: SkippedFile,
  { hasProgram }: { hasProgram: boolean },
): boolean {
  if (reason === 'not-found') return true
  if (isDocument(path) || /\/(node_modules$|\.workbench\/)/.test(path)) return false
  // These have no contents, but may stand in for a missing program.
  if (reason === 'symlink' || reason === 'special-file') return !hasProgram
  return ['unreadable', 'too-large', 'bad-archive'].includes(reason)
}

/** Whether the file needs no attention, like a workspace's stubs, tests and configuration. */
export const isRoutine = ({ reason }: SkippedFile) =>
  skipReasons.indexOf(reason) >= skipReasons.indexOf('unused')

const maxListedFiles = 30
const maxShownPathLength = 200

/** Keeps one learner's most important entries. If there are others, a last entry counts them. */
export function limitSkipped(files: SkippedFile[]): SkippedFile[] {
  const listed = files
    .toSorted((a, b) => skipReasons.indexOf(a.reason) - skipReasons.indexOf(b.reason))
    .slice(0, maxListedFiles)
    .map((file) => ({ ...file, path: shortenPath(file.path) }))
  const others = files.length - listed.length
  return others === 0 ? listed : [...listed, { path: `(${others} more)`, reason: 'unlisted' }]
}

/** Leaves out the middle of a long path, because its ends name the learner and the file. */
export function shortenPath(path: string): string {
  if (path.length <= maxShownPathLength) return path
  const half = maxShownPathLength / 2
  // Encoding replaces any surrogate pair that was split.
  return Buffer.from(`${path.slice(0, half - 1)}…${path.slice(-half)}`).toString()
}
