import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { getErrorCode, withDiskErrors } from './disk-error.ts'
import { ensureFolder } from './paths.ts'
import { assertWorkspaceExists, cachePath, type Workspace } from './workspace.ts'

/**
 * Replaces a file atomically, even if the process is killed. `durable` adds an fsync, to survive power loss too.
 *
 * We avoid write-file-atomic 7.0.1 and atomically 2.1.1, which install a truncated file after a short write.
 * Our temporary files are also named by PID, so the next write can clean up after a killed process.
 */
export function writeFileAtomic(
  workspace: Workspace,
  path: string,
  text: string,
  { durable }: { durable: boolean },
): void {
  withDiskErrors(path, () => {
    assertWorkspaceExists(workspace)
    const folder = cachePath(workspace, 'tmp')
    ensureFolder(folder)
    ensureFolder(dirname(path))
    removeOrphanedFiles(folder)
    const temporary = join(folder, `${process.pid}-${basename(path)}`)
    try {
      writeFileSync(temporary, text, { flush: durable })
      renameSync(temporary, path)
    } catch (error) {
      rmSync(temporary, { force: true })
      throw error
    }
  })
}

function removeOrphanedFiles(folder: string): void {
  for (const name of readdirSync(folder)) {
    if (!isRunning(Number.parseInt(name, 10))) rmSync(join(folder, name), { force: true })
  }
}

function isRunning(pid: number): boolean {
  try {
    // Signal 0 only checks whether the process exists.
    return process.kill(pid, 0)
  } catch (error) {
    return getErrorCode(error) === 'EPERM'
  }
}
