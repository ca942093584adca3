import { accessSync, constants, readdirSync, readFileSync, statSync } from 'node:fs'
import { extname, join } from 'node:path'
import { getErrorCode, toDiskError } from '../course/workspace/disk-error.ts'
import { UserError } from '../simulator/protocol/user-error.ts'

/** Throws a UserError when there is no program to be found at an absolute path. */
export function checkProgramFile(file: string, missing = noFile): void {
  try {
    const found = statSync(file)
    if (found.isDirectory()) throw new UserError('is-a-folder', isFolder(file))
    // To read a pipe would take for ever.
    if (!found.isFile()) throw new UserError('not-a-file', isNoFile(file))
    accessSync(file, constants.R_OK)
    if (!extensions.includes(extname(file).toLowerCase()))
      throw new UserError('not-a-program', noProgram(file))
    if (readFileSync(file, 'utf8').trim() === '') throw new UserError('empty-file', isEmpty(file))
  } catch (error) {
    switch (getErrorCode(error)) {
      case 'ENOENT':
        throw new UserError('no-file', missing(file))
      case 'EACCES':
      case 'EPERM':
        throw new UserError('unreadable-file', unreadable(file))
      case 'ENOTDIR':
        throw new UserError('no-file', noFile(file))
      default:
        throw toDiskError(error, file) ?? error
    }
  }
}

/** The file with the program in it, of a folder with one written in Go; else what was given. */
export function resolveGoMainFile(named: string): string {
  try {
    const files = readdirSync(named).filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'))
    const [file, ...others] = files
      .map((name) => join(named, name))
      .filter((file) => /^func main\(\)/m.test(readFileSync(file, 'utf8')))
    return file === undefined || others.length > 0 ? named : file
  } catch {
    return named
  }
}

const extensions = ['.ts', '.js', '.go', '.mts', '.mjs', '.cts', '.cjs']

const noFile = (file: string) => `There is no file ${file}.`
const isFolder = (file: string) => `${file} is a folder. Name the file of your program.`
const isNoFile = (file: string) =>
  `${file} is no ordinary file but a pipe or a device. Save your program in a file.`
const unreadable = (file: string) =>
  `The system does not let you read ${file}. Give yourself permission first.`
const noProgram = (file: string) =>
  `${file} is no program that can be simulated: it should end in .ts, .js or .go. What runs by itself is named with --bin.`
const isEmpty = (file: string) => `${file} is empty, so there is no program to run.`
