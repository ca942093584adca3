import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type EntrySchema, parseEntries, type StudyEntry } from './entries.ts'

/** Also returns the file's path, for use in error messages. */
export function readStudyFile(
  root: string,
  name: string,
  schema: EntrySchema,
): { entries: StudyEntry[]; file: string } {
  const file = path.join(root, 'exercises', 'study', name)
  return { entries: parseEntries(readFileSync(file, 'utf8'), file, schema), file }
}
