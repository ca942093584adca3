import { once } from 'node:events'
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { beforeAll, expect, test } from 'vitest'
import { readAttempts } from '../../lib/course/workspace/journal.ts'
import { createRng } from '../../lib/simulator/random.ts'
import {
  type CommandResult,
  createTempDir,
  learnerProgramPath,
  solutionPath,
  startWorkbench,
  waitForExit,
} from '../cli/workbench.ts'

// For a longer run: KILLS=200 npx vitest run test/e2e/killed-grading.slow.test.ts
const kills = Number(process.env.KILLS ?? 5)
const cwd = createTempDir()
const workspace = path.join(cwd, 'gossip-workspace')

/** Runs the CLI, and optionally kills it some time after it starts or first prints. */
async function run(
  args: string[],
  killTime?: { after: 'start' | 'output'; ms: number },
): Promise<CommandResult> {
  const child = startWorkbench(args, { cwd })
  const exited = waitForExit(child)
  if (killTime !== undefined) {
    if (killTime.after === 'output' && child.stdout) await Promise.race([once(child.stdout, 'data'), exited])
    await wait(killTime.ms)
    child.kill('SIGKILL')
  }
  return exited
}

const countAttempts = () => readAttempts({ folder: workspace }, '1.1').length

/** Ignores tmp/, which may hold partial files until the next write cleans it up. */
function expectIntactFiles(): void {
  const stateDir = path.join(workspace, '.workbench')
  for (const file of readdirSync(path.join(stateDir, 'runs'))) {
    if (file.endsWith('.json')) JSON.parse(readFileSync(path.join(stateDir, 'runs', file), 'utf8'))
  }
}

beforeAll(async () => {
  await run(['start'])
  // Use a buggy program so that grading also saves failed runs.
  cpSync(solutionPath('mistakes/never-forwards.ts'), path.join(cwd, learnerProgramPath))
  await run(['grade', '1.1'])
}, 60_000)

test(`grade, killed at ${kills} random moments, loses no recorded attempt and leaves no half-written file`, {
  timeout: 60_000 + kills * 8_000,
}, async () => {
  const rng = createRng(1, 'kills')
  let recorded = countAttempts()
  let killedCount = 0
  expect(recorded).toBe(1)
  for (let kill = 0; kill < kills; kill++) {
    // Alternate between a random time and just after the first output, when results are being written.
    const killTime =
      kill % 2 === 0
        ? ({ after: 'start', ms: rng() * 1500 } as const)
        : ({ after: 'output', ms: rng() * 30 } as const)
    const { code } = await run(['grade', '1.1'], killTime)
    if (code === null) killedCount++
    expect(countAttempts()).toBeGreaterThanOrEqual(recorded)
    recorded = countAttempts()
    expectIntactFiles()
    const tasks = JSON.parse((await run(['list', '--json'])).stdout)
    expect(tasks[0]).toMatchObject({ task: '1.1', status: 'started' })
  }
  expect(killedCount).toBeGreaterThan(0)

  await run(['grade', '1.1'])
  expect(countAttempts()).toBe(recorded + 1)
  expectIntactFiles()
  expect(readdirSync(path.join(workspace, '.workbench/tmp'))).toEqual([])
})
