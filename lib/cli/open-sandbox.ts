import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import { Sandbox } from '../runtime/sandbox/sandbox.ts'
import type { CliContext } from './context.ts'

/** More runners would take longer to start than the few runs of a grading take. */
const mostRunners = 4

/** Those that were opened before there was code to use them. */
const opened = new WeakMap<CliContext, Sandbox>()

/** Where programs are run. Its processes start at once, so that they are ready when there is something to run. */
export function openSandbox(context: CliContext): Sandbox {
  const ready = opened.get(context)
  opened.delete(context)
  return ready ?? newSandbox(context)
}

/** Has the next `openSandbox` find one whose processes have begun to start. */
export function prewarmSandbox(context: CliContext): void {
  opened.set(context, newSandbox(context))
}

function newSandbox({ onExit }: CliContext): Sandbox {
  const sandbox = new Sandbox(join(findPackageRoot(), 'dist'), Math.min(availableParallelism(), mostRunners))
  onExit(() => sandbox.close())
  return sandbox
}
