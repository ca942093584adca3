import { readFileSync, statSync } from 'node:fs'
import { UserError } from '../../common/user-error.ts'

/** Runs `action`, converting file system errors that the user can fix into UserErrors. Rethrows all others. */
export function withDiskErrors<T>(path: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw toDiskError(error, path) ?? error
  }
}

/** Returns undefined if `action` throws an error with a code: a system error or a UserError. Rethrows all others. */
export function ignoreDiskError<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch (error) {
    if (getErrorCode(error) === undefined) throw error
    return undefined
  }
}

/** Room for two million entries in a journal, and for any saved run or page. */
export const maxSavedFileBytes = 256 * 2 ** 20

/** Reads a file that the workbench saved. */
export function readIfExists(path: string): Buffer | undefined {
  try {
    if (statSync(path).size > maxSavedFileBytes)
      throw new UserError(
        'saved-file-too-large',
        `${path} is larger than the limit of ${maxSavedFileBytes / 2 ** 20} MB. Move it away, and try again.`,
      )
    return readFileSync(path)
  } catch (error) {
    if (getErrorCode(error) === 'ENOENT') return undefined
    throw toDiskError(error, path) ?? error
  }
}

/** Returns undefined for anything but a readable file. Reading a pipe could block forever. */
export function readRegularFile(path: string): Buffer | undefined {
  return ignoreDiskError(() => (statSync(path).isFile() ? readFileSync(path) : undefined))
}

/** Returns undefined unless the user can fix the error. */
export function toDiskError(error: unknown, path: string): UserError | undefined {
  switch (getErrorCode(error)) {
    case 'ENOSPC':
    case 'EDQUOT':
      return createDiskFullError(path)
    case 'EFBIG':
      return new UserError(
        'file-too-large',
        `Can't write ${path}: it would exceed the file size limit. Raise that limit (\`ulimit -f\`) and try again.`,
        3,
      )
    case 'EACCES':
    case 'EPERM':
      return new UserError(
        'no-permission',
        `Can't access ${path}. Fix its permissions or use another folder.`,
        3,
      )
    case 'EROFS':
      return new UserError('read-only', `${path} is on a read-only disk. Use a writable folder.`, 3)
    case 'ENOTDIR':
    case 'EEXIST':
      return new UserError(
        'not-a-folder',
        `Can't create ${path}: part of the path is a file. Move that file or choose another folder.`,
      )
    case 'EISDIR':
      return createNotAFileError(path)
    case 'ELOOP':
      return new UserError('endless-link', `${path} is a circular symbolic link. Remove or fix it.`)
    case 'ENAMETOOLONG':
      return new UserError('name-too-long', `The path ${path} is too long. Choose a shorter one.`)
    case 'EIO':
      return new UserError('disk-failure', `I/O error at ${path}. Check the disk and try again.`, 3)
    default:
      return undefined
  }
}

export function createNotAFileError(path: string): UserError {
  return new UserError('not-a-file', `${path} isn't a regular file. Move it out of the way.`)
}

export function createDiskFullError(path: string): UserError {
  const message = `Can't write ${path}: the disk is full. Your earlier progress is safe. Free some space and try again.`
  return new UserError('disk-full', message, 3)
}

/** Returns the system error code, such as "ENOENT". */
export function getErrorCode(error: unknown): string | undefined {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : undefined
}
