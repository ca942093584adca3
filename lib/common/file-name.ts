import { basename, dirname } from 'node:path'
import { isGoFile } from './language.ts'

/** A short name for a source file. Go files are told apart by their folders, because many are called main.go. */
export function formatFileName(file: string): string {
  return isGoFile(file) ? `${basename(dirname(file))}/${basename(file)}` : basename(file)
}
