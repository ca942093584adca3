import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { build } from 'esbuild'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { bundleProgram } from '../../../lib/runtime/sandbox/bundle.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../support/run.ts'

const dist = path.join(findPackageRoot(), 'dist')
const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-processes-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function bundled(text: string) {
  const file = path.join(folder, 'program.ts')
  writeFileSync(file, text)
  const result = await bundleProgram(file)
  if (result.kind === 'build-error') throw new Error(result.problem.message)
  return result.bundle
}

it('closing a sandbox ends what runs in it, and says so to whoever waits', async () => {
  const sandbox = new Sandbox(dist, 2)
  const stuck = await bundled('export default function () { while (true) {} }')
  const running = sandbox.run(stuck, [createPlan(), createPlan()], () => {})
  sandbox.close()
  await expect(running).rejects.toThrow('The sandbox was closed while a program ran in it.')
  await expect(sandbox.run(stuck, [createPlan()], () => {})).rejects.toThrow('The sandbox was closed')
})

it('ends after the trace that is enough, however far the other runners are', async () => {
  const sandbox = new Sandbox(dist, 3)
  const idle = await bundled('export default function () {}')
  const told: number[] = []
  const plans = [1, 2, 3, 4, 5, 6].map((seed) => createPlan({ seed }))
  const take = (trace: Trace, index: number) => {
    expect(trace.plan.seed).toBe(index + 1)
    told.push(index)
  }
  await sandbox.run(idle, plans, take, { shouldStop: () => told.length === 2 })
  expect(told).toEqual([0, 1])
  await sandbox.run(idle, plans, take)
  expect(told).toEqual([0, 1, 0, 1, 2, 3, 4, 5])
  sandbox.close()
})

it('runs several programs at a time, each to its own end and in the order of its plans', async () => {
  const sandbox = new Sandbox(dist, 2)
  const right = await bundled('export default function () {}')
  const wrong = await bundled('export default function () { throw new Error("no") }')
  const plans = [1, 2, 3, 4, 5].map((seed) => createPlan({ seed }))
  const told = async (bundle: typeof right) => {
    const ends: string[] = []
    await sandbox.run(bundle, plans, ({ end, plan }) => ends.push(`${plan.seed} ${end.kind}`))
    return ends
  }
  const all = await Promise.all([told(right), told(wrong), told(right)])
  const finished = ['1 finished', '2 finished', '3 finished', '4 finished', '5 finished']
  expect(all).toEqual([finished, ['1 threw'], finished])
  sandbox.close()
})

it('gives the processes to whoever reserved them first, and so again in a later call', async () => {
  const sandbox = new Sandbox(dist, 1)
  const right = await bundled('export default function () {}')
  const told: string[] = []
  const [first, second] = [sandbox.reserve(), sandbox.reserve()]
  const runBy = async (runner: typeof first, name: string, seeds: number[]) => {
    const plans = seeds.map((seed) => createPlan({ seed }))
    await runner.run(right, plans, ({ plan }) => told.push(`${name} ${plan.seed}`))
  }
  const late = runBy(second, 'second', [1, 2, 3])
  await runBy(first, 'first', [1, 2])
  await runBy(first, 'first', [3, 4])
  await late
  // Between two calls of the first the process is free.
  expect(told).toEqual(['second 1', 'first 1', 'first 2', 'second 2', 'first 3', 'first 4', 'second 3'])
  sandbox.close()
})

it('a runner that does not start is the workbench’s own failure, not the program’s', async () => {
  const sandbox = new Sandbox(path.join(tmpdir(), 'no-such-folder'), 1)
  const right = await bundled('export default function () {}')
  await expect(sandbox.run(right, [createPlan()], () => {})).rejects.toThrow(
    /^The process that runs your program does not start: it ended with exit code 1, saying: Error: Cannot find module '.*runner\.cjs'\.$/,
  )
  sandbox.close()
})

describe('a runner that fails', () => {
  const ready = `process.stdout.write('{"kind":"ready"}\\n')`
  const twice = 'The process that runs your program was lost, and so was another that tried again'

  it.each([
    ['is killed', 'process.kill(process.pid, "SIGKILL")', 'it ended by signal SIGKILL.'],
    ['talks nonsense', 'console.log("[what?")', 'it said what makes no sense: [what?.'],
    ['says what nobody knows', 'console.log("{}")', 'it said what makes no sense: {}.'],
    ['says nothing of the end', 'console.log(`{"kind":"done"}`)', 'it said that a run was done and not how.'],
    ['computes before the program has begun', 'while (true) {}', 'it computed without an end'],
  ])('and %s is tried again, and then no verdict comes of it', async (_how, act, detail) => {
    const sandbox = sandboxOf(`${ready}; process.stdin.once('data', () => { ${act} })`)
    const right = await bundled('export default function () {}')
    const told: Trace[] = []
    const running = sandbox.run(right, [createPlan()], (trace) => told.push(trace))
    await expect(running).rejects.toThrow(`${twice}: ${detail}`)
    expect(told).toEqual([])
    sandbox.close()
  })

  it.each([
    ['is killed', 'process.kill(process.pid, "SIGKILL")'],
    ['computes without an end', 'while (true) {}'],
    ['does nothing for a minute', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'],
  ])('and %s is replaced, and nobody notices', async (_how, act) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    // Only those that repeat a run can be interrupted.
    const first = `if (!process.execArgv.includes('--trace-sigint')) ${act}`
    const sandbox = sandboxOf(`${first}\n${readFileSync(path.join(dist, 'runner.cjs'), 'utf8')}`)
    const right = await bundled('export default function () {}')
    const ends: unknown[] = []
    const running = sandbox.run(right, [createPlan()], ({ end }) => ends.push(end))
    await vi.advanceTimersByTimeAsync(61_000)
    await running
    expect(ends).toEqual([{ kind: 'finished', at: 0 }])
    sandbox.close()
  })
})

/** A sandbox whose runners are of this text. */
function sandboxOf(runner: string): Sandbox {
  const runners = mkdtempSync(path.join(folder, 'runner-'))
  writeFileSync(path.join(runners, 'runner.cjs'), runner)
  return new Sandbox(runners, 1)
}

it.runIf(process.platform !== 'win32')(
  'runners die with a workbench that is killed, and nobody else does',
  async () => {
    const sleepers = [0, 1].map(() => spawn('sleep', ['1000'], { stdio: 'ignore' }))
    const pids = sleepers.map(({ pid }) => `${pid}`)
    const workbench = spawn(process.execPath, [await reaperScript(), ...pids], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    await once(workbench.stdout, 'data')
    const died = sleepers.map((sleeper) => once(sleeper, 'exit'))
    workbench.kill('SIGKILL')
    await died[0]
    expect(sleepers.map(({ signalCode }) => signalCode)).toEqual(['SIGKILL', null])
    sleepers[1]?.kill()
    await died[1]
  },
)

/** A process that has a runner and, from one that ended, a number that is somebody else's now. */
async function reaperScript(): Promise<string> {
  const outfile = path.join(folder, 'reaper.mjs')
  await build({
    stdin: {
      contents: `import { Reaper } from './lib/runtime/sandbox/reaper.ts'
        const [runner, stranger] = process.argv.slice(2).map(Number)
        const reaper = new Reaper(process.platform)
        for (const pid of [stranger, runner]) reaper.watch(pid)
        reaper.unwatch(stranger)
        setInterval(() => {}, 1000)
        setTimeout(() => console.log('ready'), 0)`,
      resolveDir: findPackageRoot(),
      loader: 'ts',
    },
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
    logLevel: 'silent',
  })
  return outfile
}
