import { tmpdir } from 'node:os'
import { expect, it, onTestFinished } from 'vitest'
import type { GradeInvocation } from '../../lib/cli/commands/grade/command.ts'
import { run } from '../../lib/cli/commands/grade/run.ts'
import { InterruptedError } from '../../lib/cli/process/interruption.ts'
import { createCapturingContext } from './harness/context.ts'
import { createCleanEnv, programPath } from './workbench.ts'

/** Presses Ctrl-C when the status line first matches `status`. */
async function interruptGrade(program: string, status: RegExp, options: GradeInvocation['options'] = {}) {
  const { context, output } = createCapturingContext(tmpdir(), createCleanEnv(), onTestFinished)
  const controller = new AbortController()
  const writeStderr = (text: string) => status.test(text) && controller.abort(new InterruptedError('SIGINT'))
  const invocation: GradeInvocation = {
    args: ['1.1'],
    options: { file: programPath('1.1', program), ...options },
    context: { ...context, signal: controller.signal, stderrIsTty: true, writeStderr },
  }
  await expect(run(invocation)).rejects.toMatchObject({ exitCode: 130 })
  return output
}

it('prints the checks that have failed or held so far, without a verdict', async () => {
  const { stdout } = await interruptGrade('mistakes/never-forwards.ts', /3 of \d+ runs/)
  expect(stdout).toMatch(/^1\.1 Interrupted after 3 of \d+ runs\. No verdict yet\.$/m)
  expect(stdout).toContain('Follows the protocol (ran in part)')
  expect(stdout).toMatch(/✗ Every value reaches every node\n {2}n\d/)
})

it.each([{ json: true }, { reporter: 'junit' }] as const)('leaves stdout empty with %j', async (options) => {
  const output = await interruptGrade('mistakes/never-forwards.ts', /Verdict/, options)
  expect(output).toEqual({
    stdout: '',
    stderr: expect.stringMatching(/Interrupted after .* Verdict: failed/),
  })
})
