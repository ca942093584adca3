import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { saveRun } from '../../lib/course/workspace/runs.ts'
import { statePath, type Workspace } from '../../lib/course/workspace/workspace.ts'
import { gradeAsJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, solutionPath } from './workbench.ts'

const program = `${readFileSync(solutionPath('mistakes/never-forwards.ts'), 'utf8')}// The graded version.\n`
const unreproducible = {
  hasRun: false,
  hasSource: false,
  notice: expect.stringContaining("can't be reproduced"),
}
const complete = { hasRun: true, hasSource: true, notice: '' }

let graded: string
let runId: string
let cwd: string
let workspace: Workspace

beforeAll(async () => {
  graded = await createDirWithWorkspace()
  writeFileSync(join(graded, learnerProgramPath), program)
  runId = (await gradeAsJson('1.1', { cwd: graded })).runId
})

beforeEach(() => {
  cwd = createTempDir()
  cpSync(graded, cwd, { recursive: true })
  workspace = { folder: join(cwd, 'gossip-workspace') }
})

const getPath = (key: string) => statePath(workspace, 'runs', `${key}.json`)
const edit = (source: string) => writeFileSync(join(cwd, learnerProgramPath), source)

/** Changes a saved file, and gives it a valid checksum. */
function forge(key: string, from: string | RegExp, to: string): void {
  const { checksum: _, ...data } = JSON.parse(readFileSync(getPath(key), 'utf8').replace(from, to))
  saveRun(workspace, key, data)
}

async function writeReport() {
  const { stderr: notice } = await runWorkbench('report', { cwd })
  const html = readFileSync(join(cwd, '1.1.html'), 'utf8')
  return {
    html,
    notice,
    hasRun: html.includes('type="application/json"'),
    hasSource: html.includes('The graded version.'),
  }
}

describe('a saved result', () => {
  it('shows the graded run and source, even after an edit', async () => {
    const before = await writeReport()
    expect(before).toMatchObject(complete)
    edit(readFileSync(solutionPath('solution.ts'), 'utf8'))
    expect(await writeReport()).toEqual({ ...before, notice: expect.stringContaining('has changed') })
  })

  it("omits a large program, and shows its run only until it's edited", async () => {
    const large = `${program}export const padding = '${'x'.repeat(200_000)}'\n`
    edit(large)
    await runWorkbench('grade 1.1', { cwd })
    expect(statSync(getPath('1.1-last')).size).toBeLessThan(50_000)
    expect(await writeReport()).toMatchObject(complete)
    edit(`// Moves every line.\n${large}`)
    expect(await writeReport()).toMatchObject(unreproducible)
  })

  it.each([
    ['plan', /("operations":\[.*?"at":)\d+/, '$1 77'],
    ['program', '"code":"', '"code":";'],
  ])('shows no run if its %s is no longer the graded one', async (_, from, to) => {
    forge('1.1-last', from, to)
    expect(await writeReport()).toMatchObject(unreproducible)
  })

  it.each<[string, () => void]>([
    ['is empty', () => writeFileSync(getPath('1.1-last'), '{}')],
    ['is null', () => writeFileSync(getPath('1.1-last'), 'null')],
    ['has a null step', () => forge('1.1-last', '"steps":[', '"steps":[null,')],
    ['has too many stars', () => forge('1.1-last', '"stars":0', '"stars":1e12')],
    ['has a null fault', () => forge('1.1-last', /"faults":\[.*?\]/, '"faults":[null]')],
    ['has a null source', () => forge('1.1-last', '"sources":[', '"sources":[null,')],
  ])('is discarded if it %s', async (_, damage) => {
    damage()
    expect(await runWorkbench('hint 1.1', { cwd })).toMatchObject({ code: 0 })
    expect(await runWorkbench('report', { cwd })).toMatchObject({ errorCode: 'not-graded' })
  })
})

it.each<[string, () => void]>([
  ['is empty', () => writeFileSync(getPath(runId), '{}')],
  ['has a null fault', () => forge(runId, /"faults":\[.*?\]/, '"faults":[null]')],
  [
    'was edited',
    () =>
      writeFileSync(getPath(runId), readFileSync(getPath(runId), 'utf8').replace('"until":', '"until":1')),
  ],
])('rebuilds a run from its ID if the saved plan %s', async (_, damage) => {
  const { stdout } = await runWorkbench(['replay', runId], { cwd })
  damage()
  const stderr = expect.stringContaining("isn't saved")
  const [finalState] = stdout.split('\n\n')
  expect(await runWorkbench(['replay', runId], { cwd })).toMatchObject({
    stderr,
    stdout: expect.stringContaining(`${finalState}`),
  })
})

it('saves no events, so a program that sends a lot takes little space', async () => {
  const chatter = `node.on('noise', () => {})
    setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'noise', text: 'x'.repeat(5000) })), 100)`
  edit(program.replace(/^export default .*$/m, `$&\n${chatter}`))
  expect(await runWorkbench('grade 1.1', { cwd })).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('replay'),
  })
  const folder = statePath(workspace, 'runs')
  const sizes = readdirSync(folder).map((name) => statSync(join(folder, name)).size)
  expect(Math.max(...sizes)).toBeLessThan(50_000)
})
