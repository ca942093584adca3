import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type EntrySchema, parseEntries, type StudyEntry } from './entries.ts'

/** The entries of a file in `exercises/study/`, and its path for errors. */
export function readStudyFile(
  root: string,
  name: string,
  form: EntrySchema,
): { entries: StudyEntry[]; file: string } {
  const file = path.join(root, 'exercises', 'study', name)
  return { entries: parseEntries(readFileSync(file, 'utf8'), file, form), file }
}
