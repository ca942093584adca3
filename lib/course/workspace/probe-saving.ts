import { createHash } from 'node:crypto'
import { closeSync, constants, existsSync, openSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { UserError } from '../../common/user-error.ts'
import { createNotAFileError, withDiskErrors } from './disk-error.ts'
import { journalPath, localPassesPath } from './journal.ts'
import { ensureFolder } from './paths.ts'
import { cachePath, statePath, type Workspace } from './workspace.ts'

/** A full disk may still accept a tiny or compressible file. */
const probeData = createHash('shake256', { outputLength: 65_536 }).digest()

/** Tries to write wherever progress and runs are saved, without changing them. Throws a UserError on failure. */
export function probeSaving(workspace: Workspace): void {
  const folders = [
    statePath(workspace),
    cachePath(workspace, 'tmp'),
    cachePath(workspace, 'runs'),
    statePath(workspace, 'attacks'),
  ]
  for (const folder of folders) probeIfExists(folder, writeTemporaryFile)
  probeIfExists(journalPath(workspace), openForAppending)
  probeIfExists(localPassesPath(workspace), openForAppending)
}

function writeTemporaryFile(folder: string): void {
  ensureFolder(folder)
  const file = join(folder, `.doctor-${process.pid}`)
  try {
    writeFileSync(file, probeData, { flush: true })
  } finally {
    rmSync(file, { force: true })
  }
}

function openForAppending(file: string): void {
  if (!statSync(file).isFile()) throw createNotAFileError(file)
  closeSync(openSync(file, constants.O_RDWR | constants.O_APPEND))
}

function probeIfExists(path: string, probe: (path: string) => void): void {
  if (!existsSync(path)) return
  try {
    withDiskErrors(path, () => probe(path))
  } catch (error) {
    const uid = process.geteuid?.()
    const isDenied = error instanceof UserError && error.code === 'no-permission'
    if (!isDenied || uid === undefined || statSync(path).uid === uid) throw error
    throw new UserError(
      'other-owner',
      `Can't write ${path}: another user owns it. If you ran the workbench with sudo, run \`sudo chown -R ${uid} ${quoteForShell(path)}\`.`,
      3,
    )
  }
}
