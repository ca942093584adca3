import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, inject } from 'vitest'
import type { Report } from '../../lib/report/report.ts'
import { allowMissingBubblewrap, type CommandResult, createCleanEnv } from './workbench.ts'

/** A string is split at spaces, so pass paths in an array. */
type Args = string | string[]
/** With `preparesWorkspace`, the command first repairs the workspace and its link, as the executable does. */
type RunOptions = { cwd?: string; env?: NodeJS.ProcessEnv; preparesWorkspace?: boolean }

/**
 * Runs a command in this process, which is several times faster than spawning one. Use `spawnWorkbench` for tests that
 * depend on the process itself, such as its streams or PATH.
 */
export async function runWorkbench(
  args: Args,
  { cwd = tmpdir(), env = {}, preparesWorkspace }: RunOptions = {},
): Promise<CommandResult> {
  const { run }: typeof import('./harness/main.ts') = await import(join(inject('harnesses'), 'cli.mjs'))
  return run(
    allowMissingBubblewrap(splitArgs(args)),
    cwd,
    { ...createCleanEnv(), ...env },
    { preparesWorkspace },
  )
}

const splitArgs = (args: Args) => (typeof args === 'string' ? args.trim().split(/ +/) : args)

/** Asserts that a command exits with 0 and writes nothing to stderr. Returns its output. */
export async function expectSuccess(args: Args, options?: RunOptions): Promise<string> {
  const { code, stdout, stderr } = await runWorkbench(args, options)
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return stdout
}

/** Like `expectSuccess`, but adds --json and parses the output. */
export async function runJson(args: Args, options?: RunOptions) {
  return JSON.parse(await expectSuccess([...splitArgs(args), '--json'], options))
}

/** Grades one task. Returns the exit code, the report and the run ID of the first failure. */
export async function gradeAsJson(args: Args, options?: RunOptions) {
  const { code, stdout } = await runWorkbench(['grade', ...splitArgs(args), '--json'], options)
  const report: Report = JSON.parse(stdout).reports[0]
  return { code, report, runId: report.checks.find(({ status }) => status === 'failed')?.replay ?? '' }
}

/**
 * Asserts that a command exits with 2 and prints only a one-line error, which is returned. `expected` is a UserError
 * code, or a pattern for errors that come from Commander. Those may be followed by a suggestion, and end by naming --help.
 */
export async function expectUsageError(args: Args, expected: string | RegExp, cwd = tmpdir()) {
  const result = await runWorkbench(args, { cwd })
  const shape = result.errorCode ? /^.+\n$/ : /^error: .+\n(.+\n)?See .+ --help\.\n$/
  expect(result).toMatchObject({ code: 2, stdout: '', stderr: expect.stringMatching(shape) })
  if (typeof expected === 'string') expect(result.errorCode).toBe(expected)
  else expect(result.stderr.trimEnd()).toMatch(expected)
  return result.stderr
}
