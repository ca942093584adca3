import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inject } from 'vitest'
import { type CommandResult, createCleanEnv } from './workbench.ts'

/**
 * Runs a command as `workbench` of workbench.ts does, but in this process and with warm runners, which is several times
 * cheaper. Use the other one where the process matters: signals, standard input, terminals, other programs.
 */
export async function runWorkbench(
  args: string[],
  { cwd = tmpdir(), env = {} }: { cwd?: string; env?: NodeJS.ProcessEnv } = {},
): Promise<CommandResult> {
  const { run }: typeof import('./harness/main.ts') = await import(join(inject('harnesses'), 'cli.mjs'))
  return run(args, cwd, { ...createCleanEnv(), ...env })
}
