import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { saveRun } from '../../lib/course/workspace/runs.ts'
import { statePath, type Workspace } from '../../lib/course/workspace/workspace.ts'
import { loadLastResult } from '../../lib/grading/submission/load-runs.ts'
import { gradeAsJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, learnerProgramPath, solutionPath } from './workbench.ts'

let cwd: string
let workspace: Workspace
let runId: string
let saved: { run: string; result: string }

const getPath = (key: string) => statePath(workspace, 'runs', `${key}.json`)

beforeAll(async () => {
  cwd = await createDirWithWorkspace()
  workspace = { folder: join(cwd, 'gossip-workspace') }
  copyFileSync(solutionPath('mistakes/never-forwards.ts'), join(cwd, learnerProgramPath))
  runId = (await gradeAsJson('1.1', { cwd })).runId
  saved = { run: readFileSync(getPath(runId), 'utf8'), result: readFileSync(getPath('1.1-last'), 'utf8') }
})

function restore(): void {
  writeFileSync(getPath(runId), saved.run)
  writeFileSync(getPath('1.1-last'), saved.result)
}

/** Saves a changed copy with a valid checksum, as another version of the workbench would. */
function saveChanged(key: string, text: string, from: string | RegExp, to: string): void {
  const { checksum: _, ...data } = JSON.parse(text.replace(from, to))
  saveRun(workspace, key, data)
}

it.each<[string, () => void]>([
  ['is empty', () => writeFileSync(getPath('1.1-last'), '{}')],
  ['is null', () => writeFileSync(getPath('1.1-last'), 'null')],
  ['has a null step', () => saveChanged('1.1-last', saved.result, '"steps":[', '"steps":[null,')],
  ['has too many stars', () => saveChanged('1.1-last', saved.result, '"stars":0', '"stars":1e12')],
])('discards a saved result that %s', async (_, damage) => {
  restore()
  damage()
  expect(await runWorkbench('hint 1.1', { cwd })).toMatchObject({ code: 0 })
  expect(await runWorkbench('report', { cwd })).toMatchObject({ errorCode: 'not-graded' })
})

it.each<[string, () => void]>([
  ['is empty', () => writeFileSync(getPath(runId), '{}')],
  ['has a null event', () => saveChanged(runId, saved.run, '"events":[', '"events":[null,')],
  ['has a null fault', () => saveChanged(runId, saved.run, /"faults":\[.*?\]/, '"faults":[null]')],
  ['was edited', () => writeFileSync(getPath(runId), saved.run.replace(/"cause":\d+/g, '"cause":999'))],
])('discards a saved run that %s', async (_, damage) => {
  restore()
  damage()
  expect(await runWorkbench('report', { cwd })).toMatchObject({ code: 0 })
  expect(loadLastResult('1.1', workspace)).toMatchObject({ featuredRun: undefined })
})

it('rebuilds a discarded run from its ID', async () => {
  restore()
  const draw = async () =>
    (await runWorkbench(['replay', runId, '--diagram'], { cwd })).stdout.split(/^✗ 1\.1 /m)[0]
  const diagram = await draw()
  expect(diagram).toContain('Network: ')
  saveChanged(runId, saved.run, '"events":[', '"events":[null,')
  expect(await draw()).toBe(diagram)
})
