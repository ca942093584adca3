import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'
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

const accented = `// café, 5 €\n${readFileSync(solutionPath('solution.ts'), 'utf8')}`
const toUtf16 = (text: string) => Buffer.from(text, 'utf16le')
const inWindows1252 = Buffer.from('// caf\xe9, 5 \x80\r\n', 'latin1')

it.each([
  ['Windows-1252', inWindows1252],
  ['UTF-16', toUtf16(`\uFEFF${accented}`)],
  ['big-endian UTF-16', toUtf16(`\uFEFF${accented}`).swap16()],
  ['UTF-16 without a byte order mark', toUtf16('// mine\n')],
])('rejects a source in %s, and changes nothing', async (_, bytes) => {
  const { cwd, getFile } = await setUp()
  writeFileSync(getFile('1.1'), bytes)
  writeFileSync(getFile('1.2'), '// mine')
  expect(await expectUsageError('reset 1.2 --from 1.1', 'not-utf8', cwd)).toMatch(/1\.1.*Save it as UTF-8/)
  expect(readFileSync(getFile('1.1'))).toEqual(bytes)
  expect(readFileSync(getFile('1.2'), 'utf8')).toBe('// mine')
  expect(existsSync(`${getFile('1.2')}.backup-1`)).toBe(false)
})

it.each([
  ['copied', '1.5', /copy of your code for 1\.1\.\n/],
  ['merged', '2.1', /Comments mark/],
  ['commented', '4.3', /couldn't be merged/],
])('a source with a byte order mark and CRLF is %s like a clean one', async (_, task, message) => {
  const { cwd, getFile } = await setUp()
  const copy = async (source: string) => {
    writeFileSync(getFile('1.1'), source)
    expect((await runWorkbench(`reset ${task} --from 1.1`, { cwd })).stdout).toMatch(message)
    return readFileSync(getFile(task), 'utf8')
  }
  const clean = await copy(accented)
  expect(clean).toContain('// café, 5 €\n')
  expect(await copy(`\uFEFF${accented.replaceAll('\n', '\r\n')}`)).toBe(clean.replaceAll('\n', '\r\n'))
})

it.each([
  ['Windows-1252', inWindows1252],
  ['UTF-16', toUtf16(`\uFEFF${accented}`)],
])('backs up a file in %s byte for byte', async (_, bytes) => {
  const { cwd, getFile } = await setUp()
  writeFileSync(getFile('1.1'), accented)
  writeFileSync(getFile('1.2'), bytes)
  expect((await runWorkbench('reset 1.2 --from 1.1', { cwd })).code).toBe(0)
  expect(readFileSync(`${getFile('1.2')}.backup-1`)).toEqual(bytes)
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
