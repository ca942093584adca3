import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runWorkbench } from './in-process.ts'

function scale(folder: string, name: string) {
  const file = join(findPackageRoot(), folder, '5-beyond-the-track/1-swim', name)
  return runWorkbench(['scale', '5.1', '--nodes', '10', '--file', file])
}

it('shows that SWIM sends fewer messages than heartbeats but takes time to spread a suspicion', async () => {
  const { stdout } = await scale('solutions', 'solution.ts')
  expect(stdout).toMatch(/Your program\n.*\n +10 +[23]\.\d .*█░+\n/)
  expect(stdout).toMatch(/heartbeats.*\n.*\n +10 +9\.0 .*█\n/i)
})

it('suggests `grade` if the program has no membership list', async () => {
  const { stdout, stderr } = await scale('exercises', 'stub.ts')
  expect(stdout).toBe('')
  expect(stderr).toContain('npx workbench grade 5.1')
})
