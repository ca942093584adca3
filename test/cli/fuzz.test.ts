import { expect, it } from 'vitest'
import { expectSuccess } from './in-process.ts'
import { programPath } from './workbench.ts'

it('prints the summary and suggests another seed', async () => {
  const file = programPath('1.5', 'solution.ts')
  const stdout = await expectSuccess(['fuzz', '1.5', '--file', file, '--runs', '3', '--seed', '4'])
  expect(stdout).toContain('No failures in 3 generated runs')
  expect(stdout).toContain('fuzz 1.5 --seed 5 --file')
})
