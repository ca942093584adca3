import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import { Sandbox } from '../runtime/sandbox/sandbox.ts'

/** Long enough for consecutive calls to share runners, and short enough that a finished script exits promptly. */
const idleMs = 200
/** Test runners already run files in parallel. */
const maxRunners = 2

let sandbox: Sandbox | undefined
let users = 0
let idleTimer: NodeJS.Timeout | undefined

/** Calls `use` with a shared sandbox that closes when it's idle, so that tests need no cleanup call. */
export async function withSandbox<T>(use: (sandbox: Sandbox) => Promise<T>): Promise<T> {
  clearTimeout(idleTimer)
  sandbox ??= new Sandbox(join(findPackageRoot(), 'dist'), Math.min(availableParallelism(), maxRunners))
  users++
  try {
    return await use(sandbox)
  } finally {
    if (--users === 0) idleTimer = setTimeout(closeSandbox, idleMs)
  }
}

function closeSandbox(): void {
  // A timer that was set before `vi.useFakeTimers()` can't be canceled.
  if (users > 0) return
  sandbox?.close()
  sandbox = undefined
}
