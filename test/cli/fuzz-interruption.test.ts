import { tmpdir } from 'node:os'
import { Writable } from 'node:stream'
import { expect, it, onTestFinished } from 'vitest'
import type { FuzzInvocation } from '../../lib/cli/commands/fuzz/command.ts'
import { run } from '../../lib/cli/commands/fuzz/run.ts'
import { createContext } from '../../lib/cli/process/context.ts'
import { InterruptedError } from '../../lib/cli/process/interruption.ts'
import { OutputStream } from '../../lib/cli/process/output.ts'
import { createCleanEnv, programPath } from './workbench.ts'

/** Presses Ctrl-C when the status line first reports a run. Returns the standard output. */
async function interruptFuzz(program: string, json = false): Promise<string> {
  let stdout = ''
  const out = new OutputStream(
    () =>
      new Writable({
        write(text, _, done) {
          stdout += text
          done()
        },
      }),
  )
  const controller = new AbortController()
  const interruption = {
    signal: controller.signal,
    interrupted: new Promise<never>(() => {}),
    releaseSignalHandlers() {},
  }
  const context = createContext(
    { env: createCleanEnv(), cwd: tmpdir, stdout: process.stdout },
    { out, err: out, interruption, onExit: (cleanUp) => onTestFinished(cleanUp) },
  )
  const writeStderr = () => controller.abort(new InterruptedError('SIGINT'))
  const invocation: FuzzInvocation = {
    args: ['1.5'],
    options: { file: programPath('1.5', program), runs: 2, ...(json && { json }) },
    context: { ...context, stderrIsTty: true, writeStderr },
  }
  await expect(run(invocation)).rejects.toMatchObject({ exitCode: 130 })
  return stdout
}

it('summarizes the runs so far', async () => {
  expect(await interruptFuzz('solution.ts')).toContain('No failures in 1 generated run\n')
})

it('marks the JSON summary as interrupted', async () => {
  const summary = JSON.parse(await interruptFuzz('solution.ts', true))
  expect(summary).toMatchObject({ interrupted: true, coverage: { runs: 1 } })
})

it('reports a failure that was not yet shrunk', async () => {
  expect(await interruptFuzz('mistakes/fire-and-forget.ts')).toMatch(/^Generated run 1 failed/)
})
