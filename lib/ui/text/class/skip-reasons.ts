import type { SkipReason } from '../../../grading/class/skipped.ts'

export const skipReasonText: Record<SkipReason, string> = {
  'not-found': 'named by --map, but not a regular file in the class folder',
  unreadable: "can't be read",
  'too-large': 'over the limit on file size, total size or number of files',
  'bad-archive': 'the zip is corrupt or encrypted, or has unsafe paths or too many entries',
  symlink: 'a symbolic link',
  'special-file': 'not a regular file',
  'no-learner': 'not a program, and its name identifies no learner',
  superseded: 'replaced by a later upload',
  unused: 'not chosen for a graded task, and not imported',
  unsupported: 'not a TypeScript, JavaScript or Go program',
  hidden: 'hidden or operating system metadata',
  packages: 'installed packages, read only if imported',
}
