import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, inject } from 'vitest'
import { type CommandResult, createCleanEnv } from './workbench.ts'

/**
 * Runs a command in this process, which is several times faster than spawning one. Use `spawnWorkbench` for tests that
 * depend on the process itself, such as its streams or PATH.
 */
export async function runWorkbench(
  args: string[],
  { cwd = tmpdir(), env = {} }: { cwd?: string; env?: NodeJS.ProcessEnv } = {},
): Promise<CommandResult> {
  const { run }: typeof import('./harness/main.ts') = await import(join(inject('harnesses'), 'cli.mjs'))
  return run(args, cwd, { ...createCleanEnv(), ...env })
}

/**
 * Asserts that a command exits with 2 and prints only a one-line error, which is returned. `expected` is a UserError
 * code, or a pattern for errors that come from Commander.
 */
export async function expectUsageError(args: string | string[], expected: string | RegExp, cwd = tmpdir()) {
  const result = await runWorkbench(typeof args === 'string' ? args.trim().split(' ') : args, { cwd })
  expect(result).toMatchObject({ code: 2, stdout: '', stderr: expect.stringMatching(/^.+\n$/) })
  if (typeof expected === 'string') expect(result.errorCode).toBe(expected)
  else expect(result.stderr.trimEnd()).toMatch(expected)
  return result.stderr
}
