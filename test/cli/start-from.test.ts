import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { bundleProgram } from '../../lib/runtime/build/bundle.ts'
import { expectUsageError, gradeAsJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, solutionPath, track } from './workbench.ts'

async function setUp() {
  const cwd = await createDirWithWorkspace()
  const getFile = (number: string) =>
    taskFilePath({ folder: join(cwd, 'gossip-workspace') }, requireTask(track, number, cwd))
  return { cwd, getFile }
}

it('copies a program to another folder with working imports, and backs up the file it replaces', async () => {
  const { cwd, getFile } = await setUp()
  const program = "export { default } from './helper.ts'\n"
  writeFileSync(getFile('1.1'), program)
  writeFileSync(
    join(dirname(getFile('1.1')), 'helper.ts'),
    readFileSync(solutionPath('solution.ts'), 'utf8').replace('default function', '$& sharedHelper'),
  )
  writeFileSync(getFile('3.3'), '// mine')
  expect((await runWorkbench('reset 3.3 --from 1.1', { cwd })).code).toBe(0)
  expect(await bundleProgram(getFile('3.3'))).toMatchObject({
    bundle: { code: expect.stringContaining('sharedHelper') },
  })
  expect(readFileSync(`${getFile('3.3')}.backup-1`, 'utf8')).toBe('// mine')
  expect(readFileSync(getFile('1.1'), 'utf8')).toBe(program)
})

it.each([
  ['1.1', 'not-started'],
  ['1.5', 'same-task'],
  ['9.9', 'unknown-task'],
])('rejects --from %s and keeps the file', async (from, code) => {
  const { cwd, getFile } = await setUp()
  writeFileSync(getFile('1.5'), '// mine')
  await expectUsageError(`reset 1.5 --from ${from}`, code, cwd)
  expect(readFileSync(getFile('1.5'), 'utf8')).toBe('// mine')
})

it('offers only the task that the lesson starts from, once it is started and until the task is edited', async () => {
  const { cwd, getFile } = await setUp()
  const offers = []
  for (const edited of ['1.3', '1.1', '1.5']) {
    writeFileSync(getFile(edited), '// mine')
    offers.push(/--from (\S+)/.exec((await runWorkbench('show 1.5', { cwd })).stderr)?.[1])
  }
  expect(offers).toEqual([undefined, '1.1', undefined])
})

it("switches the copy to the new task's message types", async () => {
  const { cwd, getFile } = await setUp()
  writeFileSync(
    getFile('1.1'),
    "export default (node: Node<'1.1'>) => {}\nfunction relay(node: Node<'1.1'>) {}",
  )
  await runWorkbench('reset 1.5 --from 1.1', { cwd })
  const copy = readFileSync(getFile('1.5'), 'utf8')
  expect(copy).toContain("export default (node: Node<'1.5'>) => {}")
  expect(copy).toContain("function relay(node: Node<'1.5'>) {}")
})

it('adds the handlers that the new task needs, and keeps the old ones', async () => {
  const { cwd, getFile } = await setUp()
  writeFileSync(getFile('1.1'), readFileSync(solutionPath('solution.ts')))
  await runWorkbench('reset 2.1 --from 1.1', { cwd })
  const handlers = [...readFileSync(getFile('2.1'), 'utf8').matchAll(/^ {2}node\.on\('(\w+)'/gm)].map(
    ([, type]) => type,
  )
  expect(handlers.sort()).toEqual(['broadcast', 'configure', 'read', 'topology'])
  expect((await gradeAsJson('2.1', { cwd })).report.verdict).not.toBe('build-error')
})
