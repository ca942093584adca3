import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import { Sandbox } from '../runtime/sandbox/sandbox.ts'
import type { CliContext } from './context.ts'

/** Additional runners cost more startup time than they save. */
const maxRunners = 4

const prewarmed = new WeakMap<CliContext, Sandbox>()

/** Opens a sandbox that closes when the command exits. */
export function openSandbox(context: CliContext): Sandbox {
  const ready = prewarmed.get(context)
  prewarmed.delete(context)
  return ready ?? createSandbox(context)
}

/** Starts the runner processes early, for the next call to `openSandbox`. */
export function prewarmSandbox(context: CliContext): void {
  prewarmed.set(context, createSandbox(context))
}

function createSandbox({ onExit }: CliContext): Sandbox {
  const sandbox = new Sandbox(join(findPackageRoot(), 'dist'), Math.min(availableParallelism(), maxRunners))
  onExit(() => sandbox.close())
  return sandbox
}
