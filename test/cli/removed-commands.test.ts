import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { findJournalDamage, journalPath } from '../../lib/course/workspace/journal.ts'
import { statePath } from '../../lib/course/workspace/workspace.ts'
import { addFiles } from '../course/track/exercises.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace } from './workbench.ts'

it('keeps the progress and the files of a learner who used `repair`', async () => {
  const cwd = await createDirWithWorkspace()
  const workspace = { folder: path.join(cwd, 'gossip-workspace') }
  const journal = [
    { kind: 'challenge', slug: 'no-dedup', isWin: true },
    { kind: 'repair', slug: 'no-dedup' },
    { kind: 'challenge', slug: 'no-dedup' },
    { kind: 'attempt', verdict: 'passed', stars: 0, seed: 1 },
  ]
    .map((entry, index) => `${JSON.stringify({ ...entry, task: '1.1', at: `2026-01-0${index + 1}` })}\n`)
    .join('')
  addFiles(statePath(workspace), { 'attempts.jsonl': journal })
  addFiles(workspace.folder, { 'repairs/1.1-no-dedup.ts': '// Mine' })

  expect((await runWorkbench('repair no-dedup', { cwd })).code).toBe(2)
  expect((await runWorkbench('start', { cwd })).code).toBe(0)
  const [first] = JSON.parse((await runWorkbench('list --json', { cwd })).stdout)
  expect(first).toMatchObject({ status: 'passed', solvedChallenges: ['no-dedup'] })
  expect(findJournalDamage(journalPath(workspace))).toBeUndefined()
  expect(readFileSync(journalPath(workspace), 'utf8')).toBe(journal)
  expect(readFileSync(path.join(workspace.folder, 'repairs', '1.1-no-dedup.ts'), 'utf8')).toBe('// Mine')
})
