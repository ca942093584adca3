import { copyFileSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import {
  type CommandResult,
  collapseWhitespace,
  createTempDir,
  solutionPath,
  startWorkbench,
  waitForExit,
} from '../../../cli/workbench.ts'
import { listAttemptFiles } from './class-fixtures.ts'

const cwd = createTempDir({ 'in/empty.ts': '\n', 'in/broken/1.1.ts': 'export default (' })
copyFileSync(solutionPath('mistakes/never-forwards.ts'), join(cwd, 'in', 'ada.ts'))
copyFileSync(solutionPath('solution.ts'), join(cwd, 'in', 'grace.ts'))
mkdirSync(join(cwd, 'in', 'joan'))

const classArgs = ['class', 'in', '--task', '1.1', '--report']
const listRecordInodes = () =>
  listAttemptFiles(join(cwd, 'out'), 'ada').map((file) => `${file} ${statSync(file).ino}`)

describe('class', () => {
  let recordsBeforeKill: string[]
  let resumed: CommandResult

  beforeAll(async () => {
    const child = startWorkbench([...classArgs, 'out', '--seed', '1'], { cwd })
    const exited = waitForExit(child)
    while (listRecordInodes().length === 0 && child.exitCode === null) await wait(20)
    recordsBeforeKill = listRecordInodes()
    child.kill('SIGKILL')
    await exited
    resumed = await runWorkbench([...classArgs, 'out'], { cwd })
  })

  it('grades every learner, including those with broken or missing submissions', () => {
    expect(resumed.code).toBe(0)
    const rows = readFileSync(join(cwd, 'out', 'grades.csv'), 'utf8').split('\n')
    expect(rows.map((row) => row.split(',').slice(0, 6).join())).toEqual([
      '\uFEFFlearner,task,verdict,stars,failed,mistakes',
      'ada,1.1,violated,0,no-lost-values,never-forwards',
      'broken,1.1,build-error,0,,',
      'empty,1.1,refused,0,,',
      'grace,1.1,passed,1,,',
      'joan,1.1,missing,0,,',
      '',
    ])
    expect(collapseWhitespace(resumed.stdout)).toMatch(/ 1 1\.1 [^:]+: ada/)
  })

  it('resumes after SIGKILL without regrading', () => {
    expect(recordsBeforeKill).toHaveLength(1)
    expect(listRecordInodes()).toEqual(expect.arrayContaining(recordsBeforeKill))
  })
})

it.each([
  [['nowhere'], 'no-folder'],
  [['in', '--task', '9.9'], 'unknown-task'],
])('class rejects %j with %s', async (args, errorCode) => {
  await expectUsageError(['class', ...args], errorCode, cwd)
})
