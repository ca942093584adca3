import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readAttempts } from '../../../lib/course/workspace/journal.ts'
import { isWindows } from '../../support/platform.ts'
import {
  createDirWithWorkspace,
  learnerProgramPath,
  solutionPath,
  startWorkbench,
  waitForExit,
  waitForOutput,
} from '../workbench.ts'

/** Every node of every run is slow to start, but never stuck, so the grading outlasts any delay of the signal. */
const slowSolution = `for (let i = 0; i < 1e6; i++) JSON.stringify(i)\n${readFileSync(solutionPath('solution.ts'))}`

describe.skipIf(isWindows).concurrent('grade --watch', () => {
  it('exits with 130 on Ctrl-C during grading, and records nothing', async () => {
    const cwd = await createDirWithWorkspace()
    writeFileSync(join(cwd, learnerProgramPath), slowSolution)
    const env = { WORKBENCH_PROGRESS_SECONDS: '0.01' }
    const child = startWorkbench(['grade', '1.1', '--watch'], { cwd, env })
    const exited = waitForExit(child)
    await waitForOutput(child.stderr, /^Still grading /m)
    child.kill('SIGINT')
    expect(await exited).toMatchObject({ code: 130, stdout: expect.stringContaining('No verdict yet') })
    expect(readdirSync(join(cwd, 'gossip-workspace', '.workbench'))).not.toContain('attempts.jsonl')
  })

  it("doesn't record the pass of a program that was replaced during its grading", async () => {
    const cwd = await createDirWithWorkspace()
    const file = join(cwd, learnerProgramPath)
    writeFileSync(file, readFileSync(solutionPath('solution.ts')))
    const child = startWorkbench(['watch', '1.1'], { cwd, env: { WORKBENCH_PROGRESS_SECONDS: '0.01' } })
    const exited = waitForExit(child)
    await waitForOutput(child.stderr, /^Still grading /m)
    writeFileSync(file, readFileSync(solutionPath('mistakes/never-forwards.ts')))
    await waitForOutput(child.stdout, /✗ 1\.1/)
    child.kill('SIGINT')
    await exited
    const attempts = readAttempts({ folder: join(cwd, 'gossip-workspace') }, '1.1')
    expect(attempts.filter(({ verdict }) => verdict === 'passed')).toEqual([])
  })

  it('cancels a slow grading on save', async () => {
    const cwd = await createDirWithWorkspace()
    const file = join(cwd, learnerProgramPath)
    writeFileSync(file, slowSolution)
    const child = startWorkbench(['watch', '1.1'], { cwd, env: { WORKBENCH_PROGRESS_SECONDS: '0.01' } })
    const exited = waitForExit(child)
    // Runs are queued before the file is read, so only a finished one shows that the slow program is running.
    await waitForOutput(child.stderr, /runs done/)
    writeFileSync(file, '')
    await waitForOutput(child.stderr, /is empty/)
    child.kill('SIGINT')
    expect(await exited).toMatchObject({
      code: 130,
      stdout: '',
      stderr: expect.not.stringContaining('Verdict'),
    })
  })

  it('regrades on save, starting with the failed run, and records the first grading and the pass', async () => {
    const cwd = await createDirWithWorkspace()
    const file = join(cwd, learnerProgramPath)
    writeFileSync(file, readFileSync(solutionPath('mistakes/never-forwards.ts')))
    const child = startWorkbench(['watch', '1.1'], { cwd })
    const exited = waitForExit(child)
    await waitForOutput(child.stdout, /✗ 1\.1/)
    writeFileSync(file, 'export default function () {}')
    await waitForOutput(child.stdout, /✗ 1\.1/)
    writeFileSync(file, '')
    await waitForOutput(child.stderr, /is empty/)
    writeFileSync(file, readFileSync(solutionPath('solution.ts')))
    await waitForOutput(child.stdout, /^✓ .*1\.1-\S+.*\n✓ 1\.1 /)
    child.kill('SIGINT')
    expect((await exited).code).toBe(130)
    const attempts = readAttempts({ folder: join(cwd, 'gossip-workspace') }, '1.1')
    expect(attempts).toMatchObject([{ verdict: 'violated' }, { verdict: 'passed' }])
  })
})
