import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { solutionPath } from './workbench.ts'

it('dev power counts the seeds with which a program passes', async () => {
  const files = ['solution.ts', 'mistakes/no-dedup.ts'].map(solutionPath)
  const { code, stdout } = await runWorkbench([
    ...'dev power --task 1.1 --seeds 2 --json'.split(' '),
    ...files,
  ])
  expect(code).toBe(1)
  expect(JSON.parse(stdout)).toEqual([
    { task: '1.1', program: 'solution', seeds: 2, passed: 2, passingSeeds: [1, 2], passRateUpperBound: 1 },
    {
      task: '1.1',
      program: 'no-dedup',
      seeds: 2,
      passed: 0,
      passingSeeds: [],
      passRateUpperBound: expect.closeTo(0.575, 3),
    },
  ])
})
