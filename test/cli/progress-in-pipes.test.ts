import { copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import floodGrader from '../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { serializePlanFile } from '../../lib/playground/play/plan-file.ts'
import { createPlaygroundPlan } from '../../lib/playground/play/setup.ts'
import { expectSuccess, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, programPath, track } from './workbench.ts'

let cwd = ''

beforeAll(async () => {
  cwd = await createDirWithWorkspace()
  const file = taskFilePath({ folder: join(cwd, 'gossip-workspace') }, requireTask(track, '1.1', cwd))
  copyFileSync(programPath('1.1', 'solution.ts'), file)
  await expectSuccess('grade 1.1', { cwd })
  const plan = createPlaygroundPlan(floodGrader, { seed: 1 })
  writeFileSync(join(cwd, 'a.plan.json'), serializePlanFile({ task: '1.1', plan }))
})

it.each([
  ['replay 1.1-ring-of-6-s1001', /Still replaying after \d+ s\. Running 1\.1-ring-of-6-s1001\./],
  ['replay a.plan.json', /Still replaying after \d+ s\. Running a\.plan\.json\./],
  ['report 1.1', /Still replaying after \d+ s\. Repeating the graded run\./],
  ['table 1.1', /Still running after \d+ s\. Simulating the example of 1\.1\./],
  ['compare --mine', /Still running after \d+ s\. Measuring your programs/],
  ['fuzz 1.1 --runs 1', /Still fuzzing after \d+ s\. Waiting for the first run\./],
  ['lww-demo --trials 1', /Still measuring after \d+ s\. Running the race\./],
])('%s says on stderr what it is waiting for', async (command, line) => {
  const { code, stdout, stderr } = await runWorkbench(command, {
    cwd,
    env: { WORKBENCH_PROGRESS_SECONDS: '0.001' },
  })
  expect(code).toBe(0)
  expect(stderr).toMatch(line)
  expect(stdout).not.toContain('Still')
})
