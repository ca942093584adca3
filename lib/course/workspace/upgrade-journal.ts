import { existsSync } from 'node:fs'
import { UserError } from '../../common/user-error.ts'
import { stateFolderName } from './workspace.ts'

export type JournalFields = { [field: string]: unknown }

/** Git merges the journals of several machines, so each line has its own `version`. A line without one has version 1. */
const journalVersion = 1

/**
 * Converts the fields of one line to today's format. Throws a UserError if the line is from a newer release. The `repair`
 * entries of releases up to 2.3.0 need no conversion: like any unknown kind, they stay in the file and are skipped.
 */
export function upgradeJournalEntry(fields: JournalFields, path: string): JournalFields {
  if (typeof fields.version === 'number' && fields.version > journalVersion)
    throw createNewerFormatError(path)
  // Up to 2.0.0, a hint had only a level. Those hints were all rewritten, so each gets an ID that no hint has today.
  if (fields.kind === 'hint' && fields.id === undefined) return { ...fields, id: `retired-${fields.level}` }
  // Up to 4.0.0, an attempt didn't say whether its program is a Go file or a command, such as `go run main.go`.
  if (fields.kind === 'attempt' && typeof fields.program === 'string' && fields.isCommand === undefined) {
    const file = path.slice(0, path.lastIndexOf(stateFolderName)) + fields.program
    const isFile = /\.go$/.test(file) && (!/\s/.test(fields.program) || existsSync(file))
    return { ...fields, isCommand: !isFile }
  }
  return fields
}

export function createNewerFormatError(subject: string): UserError {
  return new UserError(
    'newer-format',
    `${subject} is from a newer release of the workbench, so it was left unchanged. Update the workbench to use it.`,
  )
}
