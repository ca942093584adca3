import { accessSync, constants, readdirSync, readFileSync, statSync } from 'node:fs'
import { extname, join } from 'node:path'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { getErrorCode, toDiskError } from './disk-error.ts'

/** Throws a UserError unless `file` is a readable, nonempty source file. */
export function checkProgramFile(file: string, adviceIfMissing = 'Check the path.'): void {
  try {
    const stats = statSync(file)
    if (stats.isDirectory()) throw new UserError('is-a-folder', `${file} is a folder. Specify a source file.`)
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw new UserError('not-a-file', `${file} is a pipe or device. Use a regular file.`)
    accessSync(file, constants.R_OK)
    if (!extensions.includes(extname(file).toLowerCase()))
      throw new UserError('not-a-program', `${file} must end in .ts, .js or .go. Use --bin for executables.`)
    if (readFileSync(file, 'utf8').trim() === '') throw new UserError('empty-file', `${file} is empty.`)
  } catch (error) {
    switch (getErrorCode(error)) {
      case 'ENOENT':
        throw new UserError('no-file', `${file} doesn't exist. ${adviceIfMissing}`)
      case 'EACCES':
      case 'EPERM':
        throw new UserError('unreadable-file', `Can't read ${file}. Check its permissions.`)
      case 'ENOTDIR':
        throw new UserError('no-file', `${file} doesn't exist.`)
      default:
        throw toDiskError(error, file) ?? error
    }
  }
}

/** If `path` is a folder in which exactly one Go file defines `main`, returns that file. Otherwise returns `path`. */
export function resolveGoMainFile(path: string): string {
  try {
    const files = readdirSync(path).filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'))
    const [file, ...others] = files
      .map((name) => join(path, name))
      .filter((file) => /^func main\(\)/m.test(readFileSync(file, 'utf8')))
    return file === undefined || others.length > 0 ? path : file
  } catch {
    return path
  }
}

const extensions = ['.ts', '.js', '.go', '.mts', '.mjs', '.cts', '.cjs']
