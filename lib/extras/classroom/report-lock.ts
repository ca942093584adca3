import fs from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import lockfile from 'proper-lockfile'
import { getErrorCode, withDiskErrors } from '../../course/workspace/disk-error.ts'
import { ensureFolder } from '../../course/workspace/paths.ts'
import { ReportFolder, transientPrefix } from './report-folder.ts'

/*
 * The lock is a lease, so a killed run's lock expires. A suspended run's lock expires too, and that run could wake up
 * between any check and its write. So writes are fenced (Kleppmann, "How to do distributed locking"): each change is a
 * rename through the run's staging folder, and the next holder takes that folder away before it reads anything.
 */

const leaseMs = 5000
const renewalMs = 1000
const pollMs = 200
const stagingPrefix = `${transientPrefix}run-`

type LockOptions = {
  signal: AbortSignal
  /** Called once, if another run has the lock. */
  onWait(): void
  /** Registers the lock's release. */
  onExit(release: () => void): void
}

/** Waits until this run is the only writer of the folder at `path`. Throws a UserError if the folder isn't writable. */
export async function lockReport(
  path: string,
  { signal, onWait, onExit }: LockOptions,
): Promise<ReportFolder> {
  for (let polls = 0; ; polls++) {
    const staging = withDiskErrors(path, () => tryLock(path, onExit))
    if (staging !== undefined) return new ReportFolder(path, staging)
    if (polls === 0) onWait()
    await setTimeout(pollMs)
    signal.throwIfAborted()
  }
}

/** Returns this run's staging folder, or undefined if another run has the lock. */
function tryLock(path: string, onExit: LockOptions['onExit']): string | undefined {
  const isNew = !fs.existsSync(path)
  let isLost = false
  let unlock: () => void
  ensureFolder(path)
  try {
    unlock = lockfile.lockSync(path, {
      lockfilePath: join(path, `${transientPrefix}lock`),
      realpath: false,
      stale: leaseMs,
      update: renewalMs,
      // The fence stops this run at its next write.
      onCompromised: () => {},
      // The library notices a loss only when it renews, and until then would delete the next holder's lock.
      fs: { ...fs, rmdirSync: (lock: string) => isLost || fs.rmdirSync(lock) },
    })
  } catch (error) {
    // The folder or the lock can disappear while another run exits.
    if (getErrorCode(error) === 'ELOCKED' || getErrorCode(error) === 'ENOENT') return undefined
    throw error
  }
  const staging = fs.mkdtempSync(join(path, stagingPrefix))
  onExit(() => {
    isLost = !fs.existsSync(staging)
    try {
      fs.rmSync(staging, { recursive: true, force: true })
      unlock()
      // A rejected command leaves no empty report.
      if (isNew && fs.readdirSync(path).length === 0) fs.rmdirSync(path)
    } catch {
      // The lease expires anyway, and the next run cleans up.
    }
  })
  // A colleague who shares the report must be able to fence this run.
  const { mode } = fs.statSync(path)
  if (fs.statSync(staging).mode !== mode) fs.chmodSync(staging, mode)
  fenceOtherRuns(path, staging)
  return staging
}

function fenceOtherRuns(path: string, staging: string): void {
  for (const name of fs.readdirSync(path)) {
    if (!name.startsWith(stagingPrefix) || join(path, name) === staging) continue
    try {
      // Unlike a recursive delete, a rename is atomic.
      fs.renameSync(join(path, name), join(staging, name))
      fs.rmSync(join(staging, name), { recursive: true, force: true })
    } catch (error) {
      // That run has just exited, or has fenced this one.
      if (getErrorCode(error) !== 'ENOENT') throw error
    }
  }
}
