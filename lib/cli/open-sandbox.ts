import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import { Sandbox } from '../runtime/sandbox/sandbox.ts'
import type { CliContext } from './context.ts'

/** Additional runners cost more startup time than they save. */
const maxRunners = 4

const prewarmed = new WeakMap<CliContext, Sandbox>()

/** Opens a sandbox that closes when the command exits. Its programs can read `context.env`. */
export function openSandbox(context: CliContext, size = maxRunners): Sandbox {
  const ready = prewarmed.get(context)
  prewarmed.delete(context)
  return ready ?? createSandbox(context, size)
}

/** Starts the runner processes early, for the next call to `openSandbox`. */
export function prewarmSandbox(context: CliContext): void {
  prewarmed.set(context, createSandbox(context, maxRunners))
}

function createSandbox({ env, onExit }: CliContext, size: number): Sandbox {
  const sandbox = new Sandbox(join(findPackageRoot(), 'dist'), Math.min(availableParallelism(), size), env)
  onExit(() => sandbox.close())
  return sandbox
}
