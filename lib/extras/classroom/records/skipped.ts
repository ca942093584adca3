import { isDocument } from './unsupported.ts'

/** Why a file wasn't graded, ordered from most to least likely to need the teacher's attention. */
export const skipReasons = [
  'not-found',
  'unplaced',
  'unreadable',
  'too-large',
  'bad-archive',
  'symlink',
  'special-file',
  'no-learner',
  'superseded',
  'unused',
  'unsupported',
  'empty-folder',
  'stub',
  'hidden',
  'packages',
  'unlisted',
] as const

export type SkipReason = (typeof skipReasons)[number]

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
