import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Language } from '../../lib/common/language.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { nameProgram } from '../../lib/course/workspace/current-program.ts'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import type { OwnComparison } from '../../lib/demos/compare/own-programs.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { expectSuccess, runJson, runWorkbench } from './in-process.ts'
import { createTempDir, programPath, track } from './workbench.ts'

/** Creates a workspace in which our solutions have passed these tasks. */
async function createPassedWorkspace(languages: Record<string, Language>) {
  const cwd = createTempDir()
  await runWorkbench('start --lang go', { cwd })
  const workspace = { folder: join(cwd, 'gossip-workspace') }
  for (const [number, language] of Object.entries(languages)) {
    const task = requireTask(track, number, cwd)
    const file = taskFilePath(workspace, task, language)
    copyFileSync(programPath(number, `solution.${language}`), file)
    const program = nameProgram(workspace, task, file)
    const at = new Date(0).toISOString()
    appendEntry(workspace, {
      kind: 'attempt',
      task: number,
      at,
      verdict: 'passed',
      stars: 0,
      seed: 1,
      program,
    })
  }
  return cwd
}

describe.skipIf(!(await hasGoToolchain()))('with Go programs', { timeout: 600_000 }, () => {
  it('compare --mine takes their figures from one run, and only theirs', async () => {
    const cwd = await createPassedWorkspace({ '1.1': 'go', '1.2': 'ts', '4.3': 'go' })
    const { broadcasts, crdts }: OwnComparison = await runJson('compare --mine', { cwd })
    // A flood crosses each of the grid's 24 links twice, except the 15 by which a node first learns the value.
    const flood = {
      costs: { faultFree: { messagesPerValue: 2 * 24 - 15 } },
      delivered: { crash: 1, restart: 0 },
    }
    expect(broadcasts).toMatchObject([{ task: '1.1', runs: 1, result: flood }, { task: '1.2' }])
    expect(broadcasts[1]).not.toHaveProperty('runs')
    // Each of five keys keeps one of its two concurrent writes.
    expect(crdts).toMatchObject([{ task: '4.3', runs: 1, result: { partition: { kept: 5 } } }])
  })

  it('lww-demo --mine uses fewer trials and says how many, unless --trials is set', async () => {
    const cwd = await createPassedWorkspace({ '4.3': 'go' })
    expect(await expectSuccess('lww-demo --mine', { cwd })).toContain('\n10 runs each. Sampling error')
    expect(await expectSuccess('lww-demo --mine --trials 2', { cwd })).toContain('\n2 runs each:')
  })
})
