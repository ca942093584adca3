import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { uniformInt } from 'pure-rand/distribution/uniformInt'
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus'
import { describe, expect } from 'vitest'
import { readAttempts } from '../../../lib/course/workspace/journal.ts'
import { readProgress } from '../../../lib/course/workspace/progress.ts'
import { statePath, type Workspace } from '../../../lib/course/workspace/workspace.ts'
import { it } from './fixture.ts'

/** For a longer stress test, run with KILLS=200. */
const killCount = Number(process.env.KILLS ?? 10)
const rng = xoroshiro128plus(20_260_101)

describe('a writer killed at a random time', () => {
  it(
    `loses no recorded attempts and leaves no partial files (${killCount} kills)`,
    async ({ workspace, root }) => {
      const writer = await bundleWriter(root)
      for (let kill = 0; kill < killCount; kill++) {
        const firstSeed = kill * 100_000
        const child = spawnWriter(writer, workspace, [firstSeed])
        const recorded = await killAfter(child, {
          lines: uniformInt(rng, 1, 6),
          ms: uniformInt(rng, 0, 12),
        })
        const seeds = readAttempts(workspace, '1.1').map(({ seed }) => seed)
        expect(seeds).toEqual(expect.arrayContaining(recorded))
        // The writer may have been killed between recording an attempt and printing it.
        expect(seeds.filter((seed) => seed >= firstSeed).length - recorded.length).toBeLessThanOrEqual(1)
        expectConsistentState(workspace)
        // Each writer removes the temporary files of earlier writers.
        const tempFiles = readdirSync(statePath(workspace, 'tmp'))
        expect(tempFiles.filter((name) => !name.startsWith(`${child.pid}-`))).toEqual([])
      }
    },
    10_000 + killCount * 3_000,
  )
})

describe('concurrent writers', () => {
  it('record every attempt exactly once', async ({ workspace, root }) => {
    const writer = await bundleWriter(root)
    const count = 20
    const children = [0, 1_000, 2_000].map((firstSeed) => spawnWriter(writer, workspace, [firstSeed, count]))
    for (const child of children) child.stdout?.resume()
    const codes = await Promise.all(children.map((child) => once(child, 'exit').then(([code]) => code)))
    expect(codes).toEqual([0, 0, 0])
    const seeds = readAttempts(workspace, '1.1').map(({ seed }) => seed)
    const expected = [0, 1_000, 2_000].flatMap((firstSeed) =>
      Array.from({ length: count }, (_, index) => firstSeed + index),
    )
    expect(seeds.sort((a, b) => a - b)).toEqual(expected)
    expect(readProgress(workspace).get('1.1')?.attempts).toBe(3 * count)
    expectConsistentState(workspace)
  })
})

function spawnWriter(writer: string, workspace: Workspace, args: number[]): ChildProcess {
  return spawn(process.execPath, [writer, workspace.folder, ...args.map(String)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
}

async function bundleWriter(folder: string): Promise<string> {
  const outfile = join(folder, 'writer.mjs')
  const entry = fileURLToPath(new URL('./writer.ts', import.meta.url))
  await build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    logLevel: 'error',
  })
  return outfile
}

/** Kills the child `delay.ms` after it prints `delay.lines` lines. Returns the seeds it printed. */
async function killAfter(child: ChildProcess, delay: { lines: number; ms: number }): Promise<number[]> {
  if (child.stdout === null) throw new Error('stdout must be piped')
  const printed: number[] = []
  const closed = once(child, 'close')
  for await (const line of createInterface({ input: child.stdout })) {
    printed.push(Number(line))
    // A real delay makes the kill land at an arbitrary point in a write.
    if (printed.length === delay.lines) void wait(delay.ms).then(() => child.kill('SIGKILL'))
  }
  expect(await closed).toEqual([null, 'SIGKILL'])
  return printed
}

/** Asserts that the state files are readable and agree with each other, and that there are no stray files. */
function expectConsistentState(workspace: Workspace): void {
  const names = readdirSync(statePath(workspace)).filter((name) => name !== 'runs')
  expect(names.sort()).toEqual(['attempts.jsonl', 'gossip-workbench.txt', 'tmp', 'types'])
  expect(readProgress(workspace).get('1.1')?.attempts).toBe(readAttempts(workspace, '1.1').length)
  const runs = existsSync(statePath(workspace, 'runs')) ? readdirSync(statePath(workspace, 'runs')) : []
  for (const name of runs.filter((file) => file !== 'passes.jsonl')) {
    expect(JSON.parse(readFileSync(statePath(workspace, 'runs', name), 'utf8')).events).toHaveLength(5_000)
  }
}
