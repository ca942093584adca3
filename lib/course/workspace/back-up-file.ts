import { constants, copyFileSync } from 'node:fs'
import { getErrorCode } from './disk-error.ts'

/** Copies a file to the first unused `<file>.<label>-<n>` and returns that path. */
export function backUpFile(file: string, label: string): string {
  for (let number = 1; ; number++) {
    const copy = `${file}.${label}-${number}`
    try {
      // COPYFILE_EXCL keeps concurrent processes from overwriting each other's backups.
      copyFileSync(file, copy, constants.COPYFILE_EXCL)
      return copy
    } catch (error) {
      if (getErrorCode(error) !== 'EEXIST') throw error
    }
  }
}
