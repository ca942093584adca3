import type { StartInvocation } from '../../../../cli/commands/start/command.ts'
import { run as runCoreCommand } from '../../../../cli/commands/start/run.ts'

/** The core's `start`, with a UI that can check a Go program for data races. The checker loads on demand. */
export function run(invocation: StartInvocation): Promise<number> {
  return runCoreCommand(invocation, async (...args) =>
    (await import('./check-races.ts')).checkRaces(invocation.context, ...args),
  )
}
