import { tmpdir } from 'node:os'
import { expect, it, onTestFinished } from 'vitest'
import type { FuzzInvocation } from '../../lib/cli/commands/fuzz/command.ts'
import { run } from '../../lib/cli/commands/fuzz/run.ts'
import { InterruptedError } from '../../lib/cli/process/interruption.ts'
import { createCapturingContext } from './harness/context.ts'
import { createCleanEnv, programPath } from './workbench.ts'

/** Presses Ctrl-C when the status line first reports a run. Returns the standard output. */
async function interruptFuzz(program: string, json = false): Promise<string> {
  const { context, output } = createCapturingContext(tmpdir(), createCleanEnv(), onTestFinished)
  const controller = new AbortController()
  const writeStderr = (text: string) => {
    if (!text.includes('Waiting for the first run')) controller.abort(new InterruptedError('SIGINT'))
  }
  const invocation: FuzzInvocation = {
    args: ['1.1'],
    options: { file: programPath('1.1', program), runs: 2, ...(json && { json }) },
    context: { ...context, signal: controller.signal, stderrIsTty: true, writeStderr },
  }
  await expect(run(invocation)).rejects.toMatchObject({ exitCode: 130 })
  return output.stdout
}

it('summarizes the runs so far', async () => {
  expect(await interruptFuzz('solution.ts')).toContain('No failures in 1 generated run\n')
})

it('marks the JSON summary as interrupted', async () => {
  const summary = JSON.parse(await interruptFuzz('solution.ts', true))
  expect(summary).toMatchObject({ interrupted: true, coverage: { runs: 1 } })
})

it('reports a failure that was not yet shrunk', async () => {
  expect(await interruptFuzz('mistakes/never-forwards.ts')).toMatch(/^Generated run 1 failed/)
})
