import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'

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
    variants: [{ task, file: expect.any(String), passed: true }],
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
