import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { hideSeed } from '../../../../lib/extras/classroom/hide-seed.ts'
import { gradeAsJson, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { echoFile, failing, gradeClass, gradeEcho, readCsv } from './class-fixtures.ts'

const listSeeds = (cwd: string) => readCsv(cwd, 'out/attempts.csv').map(({ seed }) => Number(seed))

it('chooses a seed for each task of each report, and keeps it for a rerun and late work', async () => {
  const cwd = createTempDir({ 'in/ada/0.1.ts': '', 'late/bob/0.1.ts': '' })
  const other = createTempDir({ 'in/ada/0.1.ts': '' })
  await gradeEcho(cwd)
  await gradeEcho(other)
  const [seed] = listSeeds(cwd)
  expect([1, ...listSeeds(other)]).not.toContain(seed)
  await gradeClass(cwd, ['--task', '0.1', '1.1', '1.2'])
  const seeds = listSeeds(cwd)
  expect(seeds[0]).toBe(seed)
  expect(new Set(seeds).size).toBe(3)
  await runWorkbench('class late --task 0.1 --report out', { cwd })
  expect(listSeeds(cwd)).toEqual([...seeds, seed])
})

it("keeps a task's practice seed, but doesn't give it to a new task in the same run", async () => {
  const cwd = createTempDir({ 'in/ada/0.1.ts': failing, 'in/ada/1.1.ts': failing })
  await gradeEcho(cwd, '--seed', '1')
  const { stdout } = await gradeClass(cwd, ['--task', '0.1', '1.1'])
  const [kept, added = 0] = listSeeds(cwd)
  expect(kept).toBe(1)
  expect(added).toBeGreaterThan(1)
  expect(stdout).toContain('Grades for ada came')
  expect(readFileSync(join(cwd, 'out/junit.xml'), 'utf8')).toContain(`-s${added}00`)
})

it('shows a learner the failing run, but not the seed', async () => {
  const cwd = createTempDir({
    'in/ada/0.1.ts': failing,
    'in/ada/1.1.ts': 'export default () => { throw new Error(JSON.stringify([process.argv, process.env])) }',
  })
  const options = '--task 0.1 1.1 --seed 987654321987'
  await gradeClass(cwd, options.split(' '))
  const { stdout, stderr } = await runWorkbench(`autograde in/ada --for gradescope ${options}`, { cwd })
  const [page, results] = ['out/ada.html', 'results.json'].map((name) =>
    readFileSync(join(cwd, name), 'utf8'),
  )
  expect(page).toContain('data-player=""')
  for (const text of [page, results]) expect(text).toContain('Failing run: ')
  for (const text of [page, results, stdout, stderr])
    expect(text).not.toMatch(/987654321987|workbench replay/)
})

it('hides the IDs of the runs that grading ignored', async () => {
  const { report } = await gradeAsJson(['0.1', '--file', echoFile])
  const notes = [{ id: 'unfair-runs' as const, message: 'Grading ignored 0.1-generated-s7001.' }]
  expect(hideSeed({ ...report, notes }).notes).toEqual([])
})
