import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  existsSync,
  lstatSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { maxSavedFileBytes, withDiskErrors } from './disk-error.ts'
import { ensureFolder } from './paths.ts'

/** Writes a generated file. An existing file is replaced only if it contains `marker`, which identifies it as ours. */
export function writeGeneratedFile(file: string, text: string, marker: string): void {
  withDiskErrors(file, () => {
    ensureFolder(dirname(file))
    if (lstatSync(file, { throwIfNoEntry: false }) && !isGeneratedFile(file, marker))
      throw new UserError(
        'file-exists',
        `Can't write ${file}: it already exists, and this command didn't create it. Move or rename it, then try again.`,
      )
    writeAtomically(file, text)
  })
}

export function isGeneratedFile(file: string, marker: string): boolean {
  return withDiskErrors(file, () => {
    const stats = existsSync(file) ? statSync(file) : undefined
    return stats?.isFile() === true && stats.size <= maxSavedFileBytes && readFileSync(file).includes(marker)
  })
}

/** Follows symlinks and preserves the mode and owner. A failed write leaves the old contents in place. */
export function writeAtomically(file: string, data: string | Buffer): void {
  const old = statSync(file, { throwIfNoEntry: false })
  const target = old ? realpathSync(file) : file
  // A rename would replace even a read-only file.
  if (old) accessSync(target, constants.W_OK)
  const temporary = join(dirname(target), `.workbench-${crypto.randomUUID()}`)
  try {
    writeFileSync(temporary, data, { mode: old ? 0o600 : 0o666, flush: true })
    if (old) {
      chownSync(temporary, old.uid, old.gid)
      chmodSync(temporary, old.mode)
    }
    renameSync(temporary, target)
  } finally {
    rmSync(temporary, { force: true })
  }
}
