import { expect, it } from 'vitest'
import { expectSuccess, runWorkbench } from './in-process.ts'
import { programPath } from './workbench.ts'

it('prints the summary and suggests another seed', async () => {
  const file = programPath('1.5', 'solution.ts')
  const stdout = await expectSuccess(['fuzz', '1.5', '--file', file, '--runs', '3', '--seed', '4'])
  expect(stdout).toContain('No failures in 3 generated runs')
  expect(stdout).toContain('fuzz 1.5 --seed 5 --file')
})

it('shows its progress in a pipe', async () => {
  const args = ['fuzz', '1.5', '--file', programPath('1.5', 'solution.ts'), '--runs', '6']
  const { stderr } = await runWorkbench(args, { env: { WORKBENCH_PROGRESS_SECONDS: '0.001' } })
  expect(stderr).toMatch(/Still fuzzing after \d+ s\. \d+ generated runs? passed/)
})
