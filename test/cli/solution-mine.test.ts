import { execFileSync } from 'node:child_process'
import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createServices } from '../../lib/cli/tui-services/services.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { buildWithSources } from '../../lib/submission/program-snapshot.ts'
import { createCapturingContext } from './harness/context.ts'
import { expectSuccess, expectUsageError, gradeAsJson, runWorkbench } from './in-process.ts'
import { readStored, releases, restoreWorkspace } from './stored-runs.ts'
import { createDirWithWorkspace, createTempDir, programPath, track } from './workbench.ts'

const taskFile = '0-warm-up/1-echo.ts'
const passing = "export default (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo }))\n"
const failing = "export default (node) => node.on('echo', () => ({ type: 'echo_ok', echo: 1 }))\n"

async function createWorkspace(files: { [path: string]: string | Buffer }) {
  const cwd = join(await createDirWithWorkspace(), 'gossip-workspace')
  for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text)
  return cwd
}

async function grade(cwd: string, program: string) {
  writeFileSync(join(cwd, taskFile), program)
  return (await gradeAsJson('0.1', { cwd })).report.verdict
}

const printMine = async (cwd: string, file = '') =>
  (await runWorkbench(`solution 0.1 ${file} --mine`, { cwd })).stdout

it('prints the last program that passed, after a failure, a reset and the loss of every run', async () => {
  const cwd = await createWorkspace({ 'other.ts': `// An experiment.\n${passing}` })
  await grade(cwd, failing)
  await expectUsageError('solution 0.1 --mine', 'no-passed-program', cwd)
  await grade(cwd, passing)
  const last = `\uFEFF//\tCafé \u001b npx workbench\r\n${passing.replace('\n', '\r\n')}`
  expect(await grade(cwd, last)).toBe('passed')
  expect(await grade(cwd, failing)).not.toBe('passed')
  await runWorkbench('grade 0.1 --file other.ts', { cwd })
  await runWorkbench(['grade', '0.1', '--file', programPath('0.1', 'solution.ts')], { cwd })
  expect(await runWorkbench('reset 0.1', { cwd })).toMatchObject({ code: 0 })
  rmSync(join(cwd, '.workbench/runs'), { recursive: true })
  expect(await expectSuccess('solution 0.1 --mine', { cwd })).toBe(last)
  const git = (...args: string[]) => execFileSync('git', args, { cwd, stdio: 'pipe' }).toString()
  git('init')
  expect(git('status', '--porcelain', '--untracked-files=all', '.workbench/passed')).toBe('')
})

it('keeps every local import, even one with only types or in Windows-1252', async () => {
  const files = { 'echo.ts': Buffer.from(`// Café\n${passing}`, 'latin1'), 'types.ts': 'export type A = 1\n' }
  const cwd = await createWorkspace(files)
  await runWorkbench('start', { cwd })
  expect(lstatSync(join(cwd, 'node_modules/gossip-workbench')).isSymbolicLink()).toBe(true)
  const main =
    "import type { Node } from 'gossip-workbench'\nimport type { A } from '../types.ts'\nexport { default } from '../echo.ts'\n"
  await grade(cwd, main)
  for (const name of Object.keys(files)) rmSync(join(cwd, name))
  expect(await runWorkbench('solution 0.1 --mine', { cwd })).toEqual({
    code: 0,
    stdout: main,
    stderr: expect.stringContaining('other files:\n  ../types.ts\n  ../echo.ts\nPrint'),
  })
  expect(await printMine(cwd, '../echo.ts')).toBe(`// Café\n${passing}`)
  expect(await printMine(cwd, '../types.ts')).toBe(files['types.ts'])
  await expectUsageError('solution 0.1 a.ts --mine', 'unknown-file', cwd)
})

it('keeps the text that the UI graded, if the file changes and the debrief is interrupted', async () => {
  const cwd = await createWorkspace({ [taskFile]: passing })
  const { context } = createCapturingContext(cwd, {}, (cleanUp) => onTestFinished(cleanUp))
  const services = createServices(context, track, { folder: cwd })
  const controller = new AbortController()
  const grading = services.grade(
    requireTask(track, '0.1', cwd),
    (event) => {
      if (event.kind === 'run') writeFileSync(join(cwd, taskFile), failing)
      if (event.kind === 'stage' && event.stage === 'debriefing') controller.abort()
    },
    controller.signal,
  )
  await expect(grading).rejects.toThrow()
  rmSync(join(cwd, '.workbench/runs'), { recursive: true })
  expect(await printMine(cwd)).toBe(passing)
})

it('builds again if the program is saved during the build', async () => {
  const file = join(createTempDir({ 'a.ts': failing }), 'a.ts')
  const building = buildWithSources(file)
  writeFileSync(file, passing)
  expect(await building).toMatchObject({
    sources: [{ path: 'a.ts', text: passing }],
    bundled: { bundle: { sourceMap: { sourcesContent: [passing] } } },
  })
})

it.each([
  ['{"format":2}', 'newer-format', '{"format":2}'],
  ['{"format":1,"files":[null]}', 'damaged-program', expect.stringContaining('echo_ok')],
  ['{"for', 'damaged-program', expect.stringContaining('echo_ok')],
])('reports the copy %s, and still records a pass', async (text, code, afterPass) => {
  const cwd = await createWorkspace({})
  const path = join(cwd, '.workbench/passed/0.1.json')
  mkdirSync(join(path, '..'))
  writeFileSync(path, text)
  await expectUsageError('solution 0.1 --mine', code, cwd)
  await grade(cwd, passing)
  expect(readFileSync(path, 'utf8')).toEqual(afterPass)
  expect(await runWorkbench('solution 0.1', { cwd })).toMatchObject({ code: 0 })
})

describe.each(releases)('a pass that %s saved', (release) => {
  it.each([
    ['replaced', '0.1'],
    ['pruned', '1.5'],
  ])('is printed before and after its result is %s', async (_, task) => {
    const { cwd } = await restoreWorkspace(release)
    const expected = {
      code: 0,
      stdout: readStored(release, 'programs', taskFile),
      stderr: expect.stringContaining('other files:\n  ../reply.ts\nPrint'),
    }
    writeFileSync(join(cwd, taskFile), failing)
    expect(await runWorkbench('solution 0.1 --mine', { cwd })).toEqual(expected)
    await runWorkbench(`grade ${task} --json`, { cwd })
    rmSync(join(cwd, '.workbench/runs'), { recursive: true })
    expect(await runWorkbench('solution 0.1 --mine', { cwd })).toEqual(expected)
    expect(await printMine(cwd, '../reply.ts')).toBe(readStored(release, 'programs/reply.ts'))
    await expectUsageError('solution 1.5 --mine', 'no-passed-program', cwd)
  })
})
