import { appendFileSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { findCurrentTask, findUnfinishedTask } from '../../lib/course/workspace/current-task.ts'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, track } from './workbench.ts'

type Activity = [kind: 'edit' | 'hint' | 'failed' | 'passed', task: string]

async function createHistory(history: Activity[]) {
  const workspace = { folder: join(await createDirWithWorkspace(), 'gossip-workspace') }
  for (const [minute, [kind, task]] of history.entries()) {
    const date = new Date(2020, 0, 1, 0, minute)
    const at = date.toISOString()
    if (kind === 'edit') {
      const file = taskFilePath(workspace, requireTask(track, task, '.'))
      appendFileSync(file, '// Mine\n')
      utimesSync(file, date, date)
    } else if (kind === 'hint') appendEntry(workspace, { kind, task, at, level: 1, id: 'a' })
    else appendEntry(workspace, { kind: 'attempt', task, at, verdict: kind, stars: 0, seed: 1 })
  }
  return workspace
}

const edit = (task: string): Activity => ['edit', task]
const hint = (task: string): Activity => ['hint', task]
const fail = (task: string): Activity => ['failed', task]
const pass = (task: string): Activity => ['passed', task]

it.each([
  ['nothing', [], '1.1', '1.1'],
  ['an edit', [fail('2.1'), edit('1.3')], '1.3', '1.3'],
  ['a grading', [edit('1.3'), edit('2.1'), fail('1.3')], '1.3', '1.3'],
  ["a stub's failure", [edit('1.3'), fail('3.4')], '1.3', '1.3'],
  ['a hint', [edit('2.1'), hint('0.1')], '0.1', '0.1'],
  ['a pass', [pass('2.2'), pass('2.1')], '2.1', '2.3'],
  ['a regression', [edit('2.1'), pass('2.1'), fail('2.1')], '2.1', '2.1'],
])('finds the current and the unfinished task after %s', async (_, history, current, unfinished) => {
  const workspace = await createHistory(history)
  expect(findCurrentTask(track, workspace).number).toBe(current)
  expect(findUnfinishedTask(track, workspace).number).toBe(unfinished)
})

it('shows the solution of the task that just passed, and a hint for the next one', async () => {
  const { folder: cwd } = await createHistory([pass('2.1')])
  expect((await runWorkbench('solution', { cwd })).stdout).toMatch(/^\/\/ 2\.1 /)
  const { stdout, stderr } = await runWorkbench('hint --json', { cwd })
  expect(JSON.parse(stdout).task).toBe('2.2')
  expect(stderr).toMatch(/^Current task: 2\.2 /)
  expect(await runWorkbench('solution', { cwd })).toMatchObject({ errorCode: 'not-passed', stdout: '' })
})

it('grades nothing outside a workspace', async () => {
  expect(await runWorkbench('grade')).toMatchObject({ code: 2, errorCode: 'no-workspace' })
})

it("reads a part's number as its next task", async () => {
  const { folder: cwd } = await createHistory([pass('2.1'), pass('2.3'), fail('1.1')])
  expect(JSON.parse((await runWorkbench('hint 2 --json', { cwd })).stdout).task).toBe('2.2')
})
