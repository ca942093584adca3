import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findPackageRoot } from '../../course/track/root.ts'
import { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import type { CliContext } from '../process/context.ts'

/** Additional runners cost more startup time than they save. */
const maxRunners = 4

const prewarmed = new WeakMap<CliContext, Sandbox>()

/** Opens a sandbox that closes when the command exits. */
export function openSandbox(context: CliContext): Sandbox {
  const ready = prewarmed.get(context)
  prewarmed.delete(context)
  return ready ?? createSandbox(context, maxRunners)
}

/** Like Maelstrom, `test` passes the environment to its nodes. Graded code never gets it, because it may hold secrets. */
export function openTestSandbox(context: CliContext): Sandbox {
  return createSandbox(context, 1, context.env)
}

/** Starts the runner processes early, for the next call to `openSandbox`. */
export function prewarmSandbox(context: CliContext): void {
  prewarmed.set(context, createSandbox(context, maxRunners))
}

function createSandbox({ onExit }: CliContext, size: number, env: NodeJS.ProcessEnv = {}): Sandbox {
  const sandbox = new Sandbox(join(findPackageRoot(), 'dist'), Math.min(availableParallelism(), size), {
    env,
  })
  onExit(() => sandbox.close())
  return sandbox
}
