import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readAttempts } from '../../../lib/course/workspace/record.ts'
import { isWindows } from '../../support/platform.ts'
import {
  createDirWithWorkspace,
  learnerProgramPath,
  solutionPath,
  startWorkbench,
  waitForExit,
  waitForOutput,
} from '../workbench.ts'

const infiniteLoop = 'export default function () {\n  while (true) {}\n}\n'

describe.skipIf(isWindows).concurrent('grade --watch', () => {
  it('exits with 130 on Ctrl-C during grading, and records nothing', async () => {
    const cwd = await createDirWithWorkspace()
    writeFileSync(join(cwd, learnerProgramPath), infiniteLoop)
    const child = startWorkbench(['grade', '1.1', '--watch'], { cwd })
    const exited = waitForExit(child)
    await waitForOutput(child.stderr, /^Watching /)
    child.kill('SIGINT')
    expect(await exited).toMatchObject({ code: 130, stdout: '' })
    expect(readdirSync(join(cwd, 'gossip-workspace', '.workbench'))).not.toContain('attempts.jsonl')
  })

  it('regrades on save, starting with the failed run, and records each attempt', async () => {
    const cwd = await createDirWithWorkspace()
    const file = join(cwd, learnerProgramPath)
    writeFileSync(file, readFileSync(solutionPath('mistakes/never-forwards.ts')))
    const child = startWorkbench(['grade', '1.1', '--watch'], { cwd })
    const exited = waitForExit(child)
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
