import { arch, platform, release } from 'node:os'
import { HarnessFailure } from '../../common/harness-failure.ts'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { UserError } from '../../common/user-error.ts'
import { adviseRestore } from '../../course/installation/advice.ts'
import { localizeCommands } from '../../course/launcher.ts'
import { ContentError } from '../../course/track/content-error.ts'
import { findPackageRoot } from '../../course/track/root.ts'

export type CliFailure = { exitCode: number; message: string }

/** Converts an error to a message and exit code. Internal errors include the details needed for a bug report. */
export function toCliFailure(
  error: unknown,
  { version, argv }: { version: string; argv: string[] },
): CliFailure {
  if (error instanceof UserError)
    return { exitCode: error.exitCode, message: localizeCommands(error.message) }
  if (error instanceof ContentError)
    return {
      exitCode: 3,
      message: `${error.message}\n${adviseRestore(findPackageRoot(), 'course')}`,
    }
  if (error instanceof Error && 'syscall' in error && error.syscall === 'uv_cwd')
    return { exitCode: 2, message: 'The current folder no longer exists. Change folders and try again.' }
  const lines = [
    describeInternalError(error),
    '',
    'Please report this, including the full output:',
    `  gossip-workbench ${version}, Node ${process.version}, ${platform()} ${release()} ${arch()}`,
    `  workbench ${argv.map((word) => quoteForShell(word)).join(' ')}`,
  ]
  return { exitCode: 3, message: lines.join('\n') }
}

/** Describes a failed write to stdout. */
export function toWriteFailure({ code, message }: NodeJS.ErrnoException): CliFailure {
  const diskFull = 'the disk is full. Your progress is safe. Free some space and try again'
  return { exitCode: 3, message: `Can't write the output: ${code === 'ENOSPC' ? diskFull : message}.` }
}

function describeInternalError(error: unknown): string {
  if (error instanceof HarnessFailure)
    return `The test harness failed, so your program wasn't graded.\n${error.message}`
  const detail = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return `Internal error. This is a bug in the workbench, not in your program.\n${detail}`
}
