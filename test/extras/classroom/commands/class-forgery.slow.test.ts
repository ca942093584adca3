import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readProgram } from '../../../support/program-files.ts'
import { gradeClass } from './class-fixtures.ts'

it.each(['2.4', '5.5'])('fails a program for task %s whose nodes share memory', async (task) => {
  const cwd = createTempDir({ [`in/ada/${task}.ts`]: readProgram(`hostile/${task}-shared-global`) })
  expect((await gradeClass(cwd, ['--task', task])).verdicts).toEqual({ ada: 'violated' })
  await runWorkbench(`autograde in/ada --for gradescope --output scores --task ${task}`, { cwd })
  expect(JSON.parse(readFileSync(join(cwd, 'scores/results.json'), 'utf8'))).toMatchObject({
    score: 0,
    tests: [{ number: task, status: 'failed' }],
  })
})
