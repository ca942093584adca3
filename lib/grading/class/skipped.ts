/** Why a file wasn't graded, ordered from most to least likely to need the teacher's attention. */
export const skipReasons = [
  'not-found',
  'unreadable',
  'too-large',
  'bad-archive',
  'symlink',
  'special-file',
  'no-learner',
  'superseded',
  'unused',
  'unsupported',
  'hidden',
  'packages',
] as const

export type SkipReason = (typeof skipReasons)[number]

/** `path` is relative to the class folder. A skipped folder is listed once, without its contents. */
export type SkippedFile = { path: string; reason: SkipReason; learner?: string | undefined }

/** Whether the skipped file may contain work that we couldn't read, so that "not submitted" would be wrong. */
export function mayHideProgram({ reason }: SkippedFile): boolean {
  return ['not-found', 'unreadable', 'too-large', 'bad-archive', 'symlink', 'special-file'].includes(reason)
}
