import { spawn } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { createRng } from '../../lib/simulator/random.ts'

// For a longer run: KILLS=200 npx vitest run test/e2e/killed-grading.test.ts
const kills = Number(process.env.KILLS ?? 5)
const root = findPackageRoot()
const workbench = path.join(root, 'dist/workbench.js')
const home = mkdtempSync(path.join(tmpdir(), 'gossip-killed-'))
const workspace = path.join(home, 'gossip-workspace')

type RunResult = { stdout: string; killed: boolean }

/** Runs the CLI, and optionally kills it some time after it starts or first prints. */
async function run(args: string[], killTime?: { after: 'start' | 'output'; ms: number }): Promise<RunResult> {
  const child = spawn(process.execPath, [workbench, ...args], {
    cwd: existsSync(workspace) ? workspace : home,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  let stdout = ''
  let onOutput = () => {}
  const output = new Promise<void>((resolve) => {
    onOutput = resolve
  })
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    stdout += chunk
    onOutput()
  })
  const closed = new Promise<RunResult>((resolve) => {
    child.on('close', (_code, signal) => resolve({ stdout, killed: signal === 'SIGKILL' }))
  })
  if (killTime !== undefined) {
    if (killTime.after === 'output') await Promise.race([output, closed])
    await wait(killTime.ms)
    child.kill('SIGKILL')
  }
  return closed
}

function countAttempts(): number {
  const lines = readFileSync(path.join(workspace, '.workbench/attempts.jsonl'), 'utf8').split('\n')
  return lines.filter((line) => line.includes('"verdict"')).length
}

/** Ignores tmp/, which may hold partial files until the next write cleans it up. */
function expectIntactFiles(): void {
  const stateDir = path.join(workspace, '.workbench')
  JSON.parse(readFileSync(path.join(stateDir, 'progress.json'), 'utf8'))
  for (const file of readdirSync(path.join(stateDir, 'runs'))) {
    JSON.parse(readFileSync(path.join(stateDir, 'runs', file), 'utf8'))
  }
}

beforeAll(async () => {
  await run(['start'])
  const task = '1-naive-broadcast/1-basic-broadcast'
  // Use a buggy program so that grading also saves failed runs.
  cpSync(path.join(root, 'solutions', task, 'mistakes/never-forwards.ts'), path.join(workspace, `${task}.ts`))
  await run(['grade', '1.1'])
}, 60_000)

afterAll(() => rmSync(home, { recursive: true, force: true }))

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
    const { killed } = await run(['grade', '1.1'], killTime)
    if (killed) killedCount++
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
