import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runWorkbench } from './in-process.ts'

const scale = (folder: string, file: string) =>
  runWorkbench([
    'scale',
    '5.1',
    '--nodes',
    '10',
    '--file',
    join(findPackageRoot(), folder, '5-beyond-the-track/1-swim', file),
  ])

it('charts SWIM, whose news takes time to spread, beside heartbeats, which cost more', async () => {
  const { stdout } = await scale('solutions', 'solution.ts')
  expect(stdout).toMatch(/Your program\n.*\n +10 +[23]\.\d .*█░+\n/)
  expect(stdout).toMatch(/Heartbeats to everybody\n.*\n +10 +9\.0 .*█\n/)
})

it('points to the grading when a program has no list to read', async () => {
  const { stdout, stderr } = await scale('exercises', 'stub.ts')
  expect(stdout).toBe('')
  expect(stderr).toContain('npx workbench grade 5.1')
})
