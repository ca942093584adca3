import { expect, it } from 'vitest'
import { listPrograms } from '../../lib/course/track/solutions.ts'
import { selectTasks } from '../support/select-tasks.ts'
import { runWorkbench } from './in-process.ts'

const variants = selectTasks(['0.1']).flatMap((task) => listPrograms(task, 'variants'))

it('dev check --sample lists the variants that it skipped', async () => {
  const { stdout } = await runWorkbench('dev check --task 0.1 --seeds 1 --sample --json')
  expect(JSON.parse(stdout)).toMatchObject({ variants: [{ file: variants[0] }], skipped: variants.slice(1) })
})

it('dev check verifies a task, prints the documented JSON and reports progress on stderr', async () => {
  const { code, stdout, stderr } = await runWorkbench('dev check --task 0.1 --seeds 1 --json')
  expect(code).toBe(0)
  expect(stderr).toContain('0.1 stub')
  const task = '0.1'
  const report = JSON.parse(stdout)
  expect(report).toMatchObject({
    tasks: [{ task, complete: true }],
    problems: [{ task, isShown: true }],
    stubs: [{ task, failed: true }],
    solutions: [{ task, file: expect.any(String), passed: true }],
    variants: variants.map((file) => ({ task, file, passed: true })),
    skipped: [],
    confusion: [{ task, isAllCorrect: true }],
  })
  expect(report.mistakes).not.toEqual([])
  for (const mistake of report.mistakes)
    expect(mistake).toMatchObject({
      task,
      slug: expect.any(String),
      failed: true,
      isDiagnosed: true,
      stepsValid: true,
    })
})
