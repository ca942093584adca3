import { basename, dirname, relative, sep } from 'node:path'
import { isGoFile } from './language.ts'

/** A short name for a source file. Go files are told apart by their folders, because many are called main.go. */
export function formatFileName(file: string): string {
  return isGoFile(file) ? `${basename(dirname(file))}/${basename(file)}` : basename(file)
}

/** A file's path from its program's folder, with forward slashes. Two Go packages may have files of the same name. */
export function formatSourcePath(file: string, program: { file: string }): string {
  return relative(dirname(program.file), file).replaceAll(sep, '/')
}
