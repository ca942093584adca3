import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type EntrySchema, parseEntries, type StudyEntry } from './entries.ts'

export function readStudyFile(root: string, name: string, schema: EntrySchema): StudyEntry[] {
  const file = path.join(root, 'exercises', 'study', name)
  return parseEntries(readFileSync(file, 'utf8'), file, schema)
}
