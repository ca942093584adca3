import { appendFileSync, copyFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { syncAndReadJournal } from '../../lib/course/workspace/journal.ts'
import { expectSuccess, expectUsageError, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, programPath } from './workbench.ts'

it('runs our solution without a workspace, and creates none', async () => {
  const cwd = createTempDir()
  const { code, stdout } = await runWorkbench('table', { cwd, env: { COLUMNS: '120' } })
  expect(code).toBe(0)
  expect(stdout).toMatch(/^1\.1 .*This is our solution\..*\n {2}Our solution /s)
  expect(stdout).toMatch(/ms( +n\d)+\n/)
  expect(readdirSync(cwd)).toEqual([])
})

it("runs the learner's program once it isn't the stub, and records nothing", async () => {
  const cwd = await createDirWithWorkspace()
  expect(await expectSuccess('table 1.1', { cwd })).toMatch(/still the stub.*Our solution/s)
  copyFileSync(programPath('1.1', 'mistakes/never-forwards.ts'), path.join(cwd, learnerProgramPath))
  expect(await expectSuccess('table 1.1', { cwd })).toMatch(/your program.*✗.*grade 1\.1/s)
  expect(await expectSuccess('table 1.1 --reference', { cwd })).toMatch(/This is our solution\./)
  expect(syncAndReadJournal({ folder: path.join(cwd, 'gossip-workspace') })).toEqual([])
})

it('offers the last failed run, but only for the program that was graded', async () => {
  const cwd = await createDirWithWorkspace()
  const file = path.join(cwd, learnerProgramPath)
  copyFileSync(programPath('1.1', 'mistakes/never-forwards.ts'), file)
  await runWorkbench('grade 1.1', { cwd })
  expect(await expectSuccess('table 1.1', { cwd })).toMatch(/failed its last grading.*replay 1\.1\n/s)
  copyFileSync(programPath('1.1', 'solution.ts'), path.join(cwd, 'other.ts'))
  expect(await expectSuccess('table 1.1 --file other.ts', { cwd })).toMatch(/not a grading\.\n$/)
  appendFileSync(file, 'console.log(1)')
  expect(await expectSuccess('table 1.1', { cwd })).not.toContain('last grading')
})

it('gives a screen reader the table in sentences', async () => {
  const env = { INK_SCREEN_READER: 'true' }
  expect(await expectSuccess('table 4.2', { cwd: createTempDir(), env })).toContain('At 100 ms, add x at n1.')
})

it.each([
  ['4.1', /with only 7\..* 7 8 9 +merge 7 at n3.*of merging +9\n +Your program +7, 8, 9\n/s],
  ['4.2', /while 7 is removed.* · +add 7 at n1.*7 came back.*from a G-Set +yes +7\n/s],
  ['5.3', /adds 42 again.* · +add 42 at n1.*Your program +42\n/s],
])('names the same short integers throughout %s, for a Maelstrom node', async (task, table) => {
  const cwd = createTempDir()
  copyFileSync(path.join(import.meta.dirname, '../programs/stdio/or-set.cjs'), path.join(cwd, 'node.cjs'))
  const output = await expectSuccess(`table ${task} --file node.cjs`, { cwd })
  expect(output).toMatch(table)
  expect(output).not.toMatch(/\d{5}|"|milk|\bx\b/)
})

it('shows another run for another seed', async () => {
  const cwd = createTempDir()
  expect(await expectSuccess('table 2.1 --seed 2', { cwd })).not.toBe(
    await expectSuccess('table 2.1', { cwd }),
  )
})

it.each([
  ['(', 'Unexpected end of file'],
  ['export default () => { throw new Error("boom") }', 'boom'],
])('prints the error of %s, and exits with 1', async (source, error) => {
  const result = await runWorkbench('table 1.1 --file a.js', { cwd: createTempDir({ 'a.js': source }) })
  expect(result).toMatchObject({ code: 1, stdout: expect.stringContaining(error) })
})

it('names a task that has a table', async () => {
  expect(await expectUsageError('table 5.2', 'no-table')).toMatch(/Try task 5\.3\.\n$/)
})
