import { accessSync, constants, readFileSync, statSync } from 'node:fs'
import { extname } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { getErrorCode, toDiskError } from './disk-error.ts'
import { readFileFormat } from './file-format.ts'
import { describeFolder, findGoMainFiles } from './folder-advice.ts'

/** Throws a UserError unless `file` is a readable, nonempty source file. */
export function checkProgramFile(file: string, adviceIfMissing = 'Check the path.'): void {
  try {
    const stats = statSync(file)
    if (stats.isDirectory()) throw new UserError('is-a-folder', describeFolder(file))
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw new UserError('not-a-file', `${file} is a pipe or device. Use a regular file.`)
    accessSync(file, constants.R_OK)
    const format = readFileFormat(file)
    // Running it anyway would surprise users who rely on the sandbox.
    if (format.kind === 'binary' && format.isGo)
      throw new UserError(
        'go-binary',
        `${file} is a compiled Go program. ` +
          'Pass its source instead, such as main.go, or use `grade --bin` to run it in real time, without the sandbox.',
      )
    if (!extensions.includes(extname(file).toLowerCase()))
      throw new UserError(
        'not-a-program',
        `${file} must end in .ts, .js or .go. To run an executable, use \`grade --bin\`.`,
      )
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
  const [file, ...others] = findGoMainFiles(path)
  return file === undefined || others.length > 0 ? path : file
}

const extensions = ['.ts', '.js', '.go', '.mts', '.mjs', '.cts', '.cjs']
