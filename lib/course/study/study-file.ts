import { readFileSync } from 'node:fs'
import path from 'node:path'
import { decodeText } from '../../common/decode-text.ts'
import { rejectUpdatedFiles } from '../installation/build-guard.ts'
import { type EntrySchema, parseEntries, type StudyEntry } from './entries.ts'

export function readStudyFile(root: string, name: string, schema: EntrySchema): StudyEntry[] {
  const file = path.join(root, 'exercises', 'study', name)
  rejectUpdatedFiles(file)
  return parseEntries(decodeText(readFileSync(file)), file, schema)
}
