import { accessSync, constants, readFileSync, statSync } from 'node:fs'
import { dirname, extname, join } from 'node:path'
import { describeOversizedSource } from '../../common/source-size.ts'
import { UserError } from '../../common/user-error.ts'
import { getErrorCode, toDiskError } from './disk-error.ts'
import { readFileFormat } from './file-format.ts'
import { describeFolder, findGoMainFiles } from './folder-advice.ts'
import { listAncestors } from './paths.ts'
import { listProgramSources } from './program-sources.ts'

/** Throws a UserError unless `file` is a readable, nonempty source file, and neither it nor a file that it imports is too large. */
export function checkProgramFile(file: string, adviceIfMissing = 'Check the path.'): void {
  try {
    const stats = statSync(file)
    if (stats.isDirectory()) throw new UserError('is-a-folder', describeFolder(file))
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw new UserError('not-a-file', `${file} is a pipe or device. Use a regular file.`)
    accessSync(file, constants.R_OK)
    const isSource = extensions.includes(extname(file).toLowerCase())
    // The bundler parses the manifest of every enclosing folder.
    const manifests = listAncestors(dirname(file)).map((folder) => join(folder, 'package.json'))
    if (isSource) for (const source of [...listProgramSources(file), ...manifests]) checkSourceSize(source)
    const format = readFileFormat(file)
    // Running it anyway would surprise users who rely on the sandbox.
    if (format.kind === 'binary' && format.isGo)
      throw new UserError(
        'go-binary',
        `${file} is a compiled Go program. ` +
          'Pass its source instead, such as main.go, or use `grade --bin` to run it in real time, without the sandbox.',
      )
    if (!isSource)
      throw new UserError(
        'not-a-program',
        `${file} must end in .ts, .js or .go. To run an executable, use \`grade --bin\`.`,
      )
    if (/\.go$/i.test(file) && !file.endsWith('.go'))
      throw new UserError(
        'not-a-program',
        `Go reads only files that end in a lowercase .go, so rename ${file}.`,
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

export function checkSourceSize(file: string): void {
  const message = describeOversizedSource(file)
  if (message !== undefined) throw new UserError('source-too-large', message)
}

/** If `path` is a folder in which exactly one Go file defines `main`, returns that file. Otherwise returns `path`. */
export function resolveGoMainFile(path: string): string {
  const [file, ...others] = findGoMainFiles(path)
  return file === undefined || others.length > 0 ? path : file
}

const extensions = ['.ts', '.js', '.go', '.mts', '.mjs', '.cts', '.cjs']
