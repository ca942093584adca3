import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createServices } from '../../lib/cli/tui-services/services.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { readRun, saveRun } from '../../lib/course/workspace/runs.ts'
import { statePath } from '../../lib/course/workspace/workspace.ts'
import { savedRunSchema } from '../../lib/submission/saved-run-schemas.ts'
import { createCapturingContext } from './harness/context.ts'
import { expectSuccess, expectUsageError, gradeAsJson, runJson, runWorkbench } from './in-process.ts'
import { readStored, releases, restoreWorkspace, storedPath } from './stored-runs.ts'
import { createTempDir, track } from './workbench.ts'

const failedId = '1.5-one-way-s1001-min'

/** Every event of the run, which `replay --diagram` prints first. */
const getDiagram = (output: string) => output.split('\n\n')[0]

function openServices(cwd: string) {
  const { context } = createCapturingContext(cwd, {}, (cleanUp) => onTestFinished(cleanUp))
  return createServices(context, track, { folder: cwd })
}

describe.each(releases)('what %s saved', (release) => {
  const parseStored = (name: string) =>
    JSON.parse(
      readStored(release, 'runs', name)
        .replace('"build":{"code":"// Node.js\\n', '"build":{"kind":"node-js","code":"')
        .replace('"build":{"code"', '"build":{"kind":"node-api","code"'),
    )

  it('is read whole, left as it is, and missing once edited', async () => {
    const { workspace } = await restoreWorkspace(release)
    const names = readdirSync(storedPath(release, 'runs'))
    expect(names).toHaveLength(5)
    for (const name of names) {
      const { checksum: _, ...content } = parseStored(name)
      const id = name.replace('.json', '')
      const path = statePath(workspace, 'runs', name)
      expect(readRun(workspace, id)).toStrictEqual(content)
      const text = readFileSync(path, 'utf8')
      expect(text).toBe(readStored(release, 'runs', name))
      for (const edited of [text.replace('"until":', '"until":1'), text.replace('{', '{"format":1,')]) {
        writeFileSync(path, edited)
        expect(readRun(workspace, id)).toBeUndefined()
      }
    }
  })

  it.each([
    ['1.5', '1.5'],
    [failedId, '1.5'],
    ['1.1 --file other.ts', '1.1'],
  ])('plays the same run in `replay %s`', async (args, task) => {
    const { code, stdout, stderr } = await runWorkbench(
      `replay ${args} --diagram`,
      await restoreWorkspace(release),
    )
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' })
    expect(getDiagram(stdout)).toBe(getDiagram(readStored(release, `replay-${task}.txt`)))
  })

  it('is shown by `report`, with its run, and by `list`', async () => {
    const { cwd } = await restoreWorkspace(release)
    await expectSuccess('report 1.5', { cwd })
    const page = readFileSync(join(cwd, '1.5.html'), 'utf8')
    expect(page).toContain('n1 never resent 1111 to n2')
    expect(page).toContain('type="application/json"')
    expect(await expectSuccess('list', { cwd })).toMatch(/✗ +1\.5/)
  })

  it.each(['0.1', '1.5'])("is the UI's current result for %s, with its run", async (number) => {
    const services = openServices((await restoreWorkspace(release)).cwd)
    const task = requireTask(track, number, '.')
    const { report, run } = parseStored(`${number}-last.json`)
    const result = { report: { ...report, file: services.getFile(task) }, run }
    expect(services.lastResult(task)).toStrictEqual(result)
    expect(await services.isCurrent(result)).toBe(true)
    expect((await services.reproduceRun(result))?.plan).toEqual(run.plan)
  })
})

it("explains a missed star in the UI with the saved run, which its scenario wouldn't build", async () => {
  const services = openServices((await restoreWorkspace('3.2.3')).cwd)
  const { report, run } = JSON.parse(readStored('3.2.3', 'runs/1.5-last.json'))
  const star = report.checks.find(({ required }: { required: boolean }) => !required)
  const { featuredRun } = await services.replayStar(
    { ...report, file: services.getFile(requireTask(track, '1.5', '.')) },
    { ...star, scenario: 'one-way', seed: 1001, replay: failedId },
  )
  expect(featuredRun?.plan).toEqual(run.plan)
})

it("saves a run with a checksum that doesn't depend on the package's version", async () => {
  const { workspace } = await restoreWorkspace('3.2.3')
  saveRun(workspace, 'a', { seed: 1 })
  const checksum = createHash('sha256').update('{"format":2,"seed":1}').digest('hex')
  expect(readFileSync(statePath(workspace, 'runs/a.json'), 'utf8')).toBe(
    `{"checksum":"${checksum}","format":2,"seed":1}`,
  )
})

it('names a run of a newer format, and neither replaces nor prunes it', async () => {
  const { cwd, workspace } = await restoreWorkspace('3.2.3')
  const path = statePath(workspace, 'runs/1.5-last.json')
  // Alone, this exceeds the folder's size limit.
  const newer = JSON.stringify({ format: 3, padding: 'x'.repeat(8e6) })
  writeFileSync(path, newer)
  for (const command of ['replay 1.5', 'report 1.5'])
    expect(await expectUsageError(command, 'newer-format', cwd)).toContain(path)
  expect(await runWorkbench('hint 1.5', { cwd })).toMatchObject({ code: 0 })
  await runJson('list', { cwd })
  expect(await runWorkbench('grade 1.5 --json', { cwd })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('saved by a newer version'),
  })
  expect(readFileSync(path, 'utf8') === newer).toBe(true)
})

describe.skipIf(process.platform === 'win32')('after the workspace moves out of the clone', () => {
  it("finds another file's runs by either path, and without the link", async () => {
    const { cwd: link } = await restoreWorkspace('3.2.3')
    const clone = dirname(link)
    rmSync(join(link, '.workbench/runs'), { recursive: true })
    const { runId } = await gradeAsJson('1.1 --file other.ts', { cwd: link })
    const real = join(createTempDir(), 'gossip-workspace')
    renameSync(link, real)
    symlinkSync(real, link)
    const found = { code: 1, stderr: '', stdout: expect.stringContaining(runId) }
    expect(await runWorkbench('replay 1.1 --file gossip-workspace/other.ts', { cwd: clone })).toMatchObject(
      found,
    )
    expect(await runWorkbench('replay 1.1 --file other.ts', { cwd: real })).toMatchObject(found)
    rmSync(link)
    expect(await runWorkbench(`replay ${runId} --file other.ts`, { cwd: real })).toMatchObject(found)
    mkdirSync(join(real, 'copy'))
    renameSync(join(real, 'other.ts'), join(real, 'copy/other.ts'))
    await expectUsageError('replay 1.1 --file copy/other.ts', 'no-failure', real)
  })
})

it('opens a run that 3.2.3 repeated with more reads', async () => {
  const { workspace } = await restoreWorkspace('3.2.3')
  const id = '1.5-one-way-s1001.61305041'
  const text = readStored('3.2.3', 'reads-more', `${id}.json`)
  writeFileSync(statePath(workspace, 'runs', `${id}.json`), text)
  const { readsMore, ...plan } = JSON.parse(text).plan
  expect(savedRunSchema.parse(readRun(workspace, id)).plan).toStrictEqual({
    ...plan,
    isolatesReads: readsMore,
  })
})
