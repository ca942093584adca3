import { statSync, truncateSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace } from './workbench.ts'

/** The file is sparse, so it takes no room on the disk. */
function writeLargeFile(file: string, bytes: number): void {
  writeFileSync(file, '')
  truncateSync(file, bytes)
}

it('refuses a journal of over 256 MB, and leaves it unchanged', async () => {
  const cwd = await createDirWithWorkspace()
  const journal = path.join(cwd, 'gossip-workspace', '.workbench', 'attempts.jsonl')
  writeLargeFile(journal, 268_435_457)
  for (const command of ['status', 'hint 1.1'])
    await expectUsageError(command, /attempts\.jsonl is larger than the limit of 256 MB/, cwd)
  expect(statSync(journal).size).toBe(268_435_457)
})

it("doesn't replace a file that is too large to be a report", async () => {
  const cwd = await createDirWithWorkspace()
  await runWorkbench('grade 0.1', { cwd })
  writeLargeFile(path.join(cwd, 'big.html'), 3 * 2 ** 30)
  await expectUsageError('report 0.1 --out big.html', /already exists/, cwd)
})
