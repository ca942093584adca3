import { copyFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace } from './workbench.ts'

it('forgets a pass after the deletions that docs/commands.md lists', async () => {
  const cwd = join(await createDirWithWorkspace(), 'gossip-workspace')
  copyFileSync(
    join(findPackageRoot(), 'solutions/0-warm-up/1-echo/solution.ts'),
    join(cwd, '0-warm-up/1-echo.ts'),
  )
  await runWorkbench('grade 0.1 --json', { cwd })
  expect(await runWorkbench('solution 0.1', { cwd })).toMatchObject({ code: 0 })
  for (const name of ['attempts.jsonl', 'runs']) rmSync(join(cwd, '.workbench', name), { recursive: true })
  expect(await runWorkbench('solution 0.1', { cwd })).toMatchObject({ errorCode: 'not-passed' })
})
