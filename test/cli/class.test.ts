import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { readTree } from './class-fixtures.ts'
import { runWorkbench } from './in-process.ts'
import {
  type CommandResult,
  collapseWhitespace,
  createTempDir,
  solutionPath,
  startWorkbench,
  waitForExit,
} from './workbench.ts'

const folder = createTempDir({ 'handed/empty.ts': '\n', 'handed/broken/1.1.ts': 'export default (' })
copyFileSync(solutionPath('mistakes/never-forwards.ts'), join(folder, 'handed', 'ada.ts'))
copyFileSync(solutionPath('solution.ts'), join(folder, 'handed', 'grace.ts'))
mkdirSync(join(folder, 'handed', 'joan'))

const grade = ['class', 'handed', '--task', '1.1', '--report']
const graded = (report: string) => {
  const records = join(folder, report, 'graded')
  const names = existsSync(records) ? readdirSync(records).filter((name) => name.endsWith('.json')) : []
  return names.map((name) => `${name} ${statSync(join(records, name)).ino}`)
}
const contents = (report: string) => readTree(join(folder, report))

describe('a class', () => {
  let before: string[]
  let whole: CommandResult

  beforeAll(async () => {
    const killed = startWorkbench([...grade, 'whole'], { cwd: folder })
    const end = waitForExit(killed)
    while (!graded('whole').some((name) => name.startsWith('ada')) && killed.exitCode === null) await wait(20)
    before = graded('whole').filter((name) => name.startsWith('ada'))
    killed.kill('SIGKILL')
    await end
    whole = await runWorkbench([...grade, 'whole'], { cwd: folder })
  })

  it('is graded whole, whatever one of them handed in', () => {
    expect(whole).toMatchObject({ code: 0, stderr: '' })
    const rows = readFileSync(join(folder, 'whole', 'grades.csv'), 'utf8').split('\n')
    expect(rows.map((row) => row.split(',').slice(0, 6).join())).toEqual([
      'learner,task,verdict,stars,failed,mistakes',
      'ada,1.1,violated,0,nothing-lost,never-forwards',
      'broken,1.1,build-error,0,,',
      'empty,1.1,refused,0,,',
      'grace,1.1,passed,1,,',
      'joan,1.1,missing,0,,',
      '',
    ])
    expect(collapseWhitespace(whole.stdout)).toContain('1 1.1 Values stay where they were broadcast: ada')
  })

  it('is gone on with after a kill, and nothing is graded twice', () => {
    expect(before).toHaveLength(1)
    expect(graded('whole')).toEqual(expect.arrayContaining(before))
  })

  it('gives the same report, byte for byte, when several machines share the work', async () => {
    const parts = ['1/2', '2/2'].map((shard, index) =>
      runWorkbench([...grade, `parts/${index}`, '--shard', shard], { cwd: folder }),
    )
    await Promise.all(parts)
    const { code } = await runWorkbench(['class', 'merge', 'parts/0', 'parts/1', '--report', 'merged'], {
      cwd: folder,
    })
    expect(code).toBe(0)
    expect(contents('merged')).toEqual(contents('whole'))
  })
})

it.each([
  [['nowhere'], /^There is no folder .*nowhere\.\n$/],
  [['handed', '--shard', '3/2'], /^"3\/2" isn't a shard/],
  [['handed', '--task', '9.9'], /^There is no task "9\.9"/],
  [['merge', 'handed'], /handed has no class\.json/],
])('class %j is answered in one sentence', async (args, answer) => {
  const { code, stdout, stderr } = await runWorkbench(['class', ...args], { cwd: folder })
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
  expect(stderr).toMatch(answer)
})
