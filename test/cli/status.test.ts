import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { saveRun } from '../../lib/course/workspace/runs.ts'
import { expectSuccess } from './in-process.ts'
import { createDirWithWorkspace, learnerProgramPath, track } from './workbench.ts'

async function setUp() {
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: join(cwd, 'gossip-workspace') }
  return {
    attempt: (task: string, verdict: string) =>
      appendEntry(workspace, { kind: 'attempt', task, at: '', verdict, stars: 0, seed: 1 }),
    /** A save that doesn't pass leaves its result, and nothing in the journal. */
    save(verdict: string) {
      appendFileSync(join(cwd, learnerProgramPath), 'export const edited = true\n')
      saveRun(workspace, '1.1-last', { report: { verdict } })
    },
    status: (env = {}) => expectSuccess('status', { cwd, env }),
  }
}

it("doesn't count zero attempts at a task that failed on a save", async () => {
  const { save, status } = await setUp()
  save('violated')
  expect(await status()).toMatch(/✗ 1\.1 .* failed\n.*1-basic-broadcast\.ts\n +0 of \d+ hints seen\n/)
})

it("omits an attempt's verdict once a save has another", async () => {
  const { attempt, save, status } = await setUp()
  attempt('1.1', 'violated')
  save('inconclusive')
  expect(await status()).toMatch(/1\.1 .* no verdict\n.*\n +1 attempt; /)
})

it('lists the optional tasks that the learner has worked on, without counting them', async () => {
  const { attempt, status } = await setUp()
  expect(await status()).not.toContain('Optional')
  attempt('0.1', 'passed')
  attempt('5.2', 'passed')
  const output = await status()
  expect(output).toContain('\n0 of 19 tasks passed.\n')
  expect(output.split('\nOptional tasks\n')[1]?.match(/^ {2}. \d\.\d/gm)).toEqual(['  ✓ 0.1', '  ✓ 5.2'])
})

it('gives an untouched task one line, unless it is next', async () => {
  const { attempt, status } = await setUp()
  attempt('1.1', 'passed')
  expect((await status()).match(/[\w-]+\.ts$/gm)).toEqual(['1-basic-broadcast.ts', '2-tree-topology.ts'])
})

it('points to the comparison on a finished track, without running it', async () => {
  const { attempt, status } = await setUp()
  for (const { number } of track.tasks) attempt(number, 'passed')
  // Running a program would print progress on stderr at this interval.
  const output = await status({ WORKBENCH_PROGRESS_SECONDS: '0.001' })
  expect(output).toMatch(/✓ 4\.5 [^\n]+\n\n✓ You passed all 19 tasks.*Where to go next/s)
  expect(output).toMatch(/\nCompare your designs: npx workbench compare --mine\n$/)
})
