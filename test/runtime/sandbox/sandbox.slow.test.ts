import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { build } from 'esbuild'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { RunnerProcess } from '../../../lib/runtime/sandbox/runner-process.ts'
import type { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'
import { createPlan } from '../../support/run.ts'
import { bundleOrThrow, openSandbox } from './harness.ts'

const dist = path.join(findPackageRoot(), 'dist')
const folder = createTempDir()
const bundleSource = (source: string) =>
  bundleOrThrow(path.join(createTempDir({ 'program.ts': source }), 'program.ts'))

const correct = await bundleSource('export default function () {}')

it('rejects pending and later runs when it is closed', async () => {
  const sandbox = openSandbox(2)
  const stuck = await bundleSource('export default function () { while (true) {} }')
  const running = sandbox.run(stuck, [createPlan(), createPlan()], () => {})
  sandbox.close()
  await expect(running).rejects.toThrow('closed')
  await expect(sandbox.run(stuck, [createPlan()], () => {})).rejects.toThrow('closed')
})

it('reports no more traces than the run limit', async () => {
  const sandbox = openSandbox(3)
  const reported: number[] = []
  const plans = [1, 2, 3, 4, 5, 6].map((seed) => createPlan({ seed }))
  const onTrace = (trace: Trace, index: number) => {
    expect(trace.plan.seed).toBe(index + 1)
    reported.push(index)
  }
  await sandbox.run(correct, plans, onTrace, { getRunLimit: () => 2 })
  expect(reported).toEqual([0, 1])
  await sandbox.run(correct, plans, onTrace)
  expect(reported).toEqual([0, 1, 0, 1, 2, 3, 4, 5])
})

it('waits for beforeTrace ahead of each trace', async () => {
  const log: string[] = []
  const plans = [1, 2, 3].map((seed) => createPlan({ seed }))
  await openSandbox(3).run(correct, plans, ({ plan }) => log.push(`trace ${plan.seed}`), {
    async beforeTrace({ plan }) {
      log.push(`before ${plan.seed}`)
      await new Promise((resolve) => setImmediate(resolve))
      log.push('ready')
    },
  })
  expect(log).toEqual([1, 2, 3].flatMap((seed) => [`before ${seed}`, 'ready', `trace ${seed}`]))
})

it('runs concurrent programs independently, each in plan order', async () => {
  const sandbox = openSandbox(2)
  const buggy = await bundleSource('export default function () { throw new Error("no") }')
  const plans = [1, 2, 3, 4, 5].map((seed) => createPlan({ seed }))
  const collectEnds = async (bundle: typeof correct) => {
    const ends: string[] = []
    await sandbox.run(bundle, plans, ({ end, plan }) => ends.push(`${plan.seed} ${end.kind}`))
    return ends
  }
  const results = await Promise.all([correct, buggy, correct].map(collectEnds))
  const finished = ['1 finished', '2 finished', '3 finished', '4 finished', '5 finished']
  expect(results).toEqual([finished, ['1 threw'], finished])
})

it('prioritizes the earlier reservation across calls', async () => {
  const sandbox = openSandbox(1)
  const reported: string[] = []
  const [first, second] = [sandbox.reserve(), sandbox.reserve()]
  const runSeeds = async (runner: typeof first, name: string, seeds: number[]) => {
    const plans = seeds.map((seed) => createPlan({ seed }))
    await runner.run(correct, plans, ({ plan }) => reported.push(`${name} ${plan.seed}`))
  }
  const secondRun = runSeeds(second, 'second', [1, 2, 3])
  await runSeeds(first, 'first', [1, 2])
  await runSeeds(first, 'first', [3, 4])
  await secondRun
  // The runner is free between the first reservation's two calls.
  expect(reported).toEqual(['second 1', 'first 1', 'first 2', 'second 2', 'first 3', 'first 4', 'second 3'])
})

const harnessFailure = (pattern: RegExp) => ({
  name: 'HarnessFailure',
  message: expect.stringMatching(pattern),
})

it("throws HarnessFailure if the runner doesn't start", async () => {
  const sandbox = createSandbox("throw new Error('damaged build')")
  await expect(sandbox.run(correct, [createPlan()], () => {})).rejects.toMatchObject(
    harnessFailure(/start.*code 1.*damaged build/),
  )
})

describe('a faulty runner', () => {
  const ready = `process.stdout.write('{"kind":"ready"}\\n')`

  it.each([
    ['is killed', 'process.kill(process.pid, "SIGKILL")', isWindows ? /twice.*code 1/ : /twice.*SIGKILL/],
    ['sends invalid JSON', 'console.log("[what?")', /twice.*\[what\?/],
    ['sends an unknown message', 'console.log("{}")', /twice.*\{\}/],
    ['omits the result', 'console.log(`{"kind":"done"}`)', /twice.*result/],
    ['spins before the program starts', 'while (true) {}', /twice.*responding/],
  ])('that %s on both attempts causes a HarnessFailure', async (_name, fault, pattern) => {
    const sandbox = createSandbox(`${ready}; process.stdin.once('data', () => { ${fault} })`)
    const reported: Trace[] = []
    const running = sandbox.run(correct, [createPlan()], (trace) => reported.push(trace))
    await expect(running).rejects.toMatchObject(harnessFailure(pattern))
    expect(reported).toEqual([])
  })

  const step = `fs.writeSync(1, '{"kind":"call","call":{"node":"n1","during":"starting","at":0}}\\n')`
  const runAfterStep = async (fault: string) => {
    const sandbox = createSandbox(
      `const fs = require('fs'); ${ready}; process.stdin.once('data', () => { ${step}; ${fault} })`,
    )
    const ends: unknown[] = []
    await sandbox.run(correct, [createPlan({ caps: { events: 1000, bytes: 1000 } })], ({ end }) =>
      ends.push(end),
    )
    return ends
  }

  it.each([
    ['exits', 'process.exit(1)', { kind: 'threw', node: 'n1' }],
    ['sends invalid JSON', 'console.log("[what?")', { kind: 'threw' }],
    ['sends an endless line', 'process.stdout.write("x".repeat(7e7))', { kind: 'threw' }],
    [
      'sends endless events',
      'setInterval(() => console.log(JSON.stringify({ kind: "events", events: Array(1000).fill({}) })))',
      { kind: 'capped', cap: 'trace-size' },
    ],
  ])("that %s after the program has started is the program's result", async (_name, fault, end) => {
    expect(await runAfterStep(fault)).toMatchObject([end])
  })

  it.skipIf(isWindows)('that is killed after the program has started causes a HarnessFailure', async () => {
    const running = runAfterStep('process.kill(process.pid, "SIGKILL")')
    await expect(running).rejects.toMatchObject(harnessFailure(/SIGKILL/))
  })

  it.each([
    ['is killed', 'process.kill(process.pid, "SIGKILL")'],
    ['spins forever', 'while (true) {}'],
    ['does nothing for a minute', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'],
  ])('that %s is replaced transparently', async (_name, fault) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    const kill = vi.spyOn(RunnerProcess.prototype, 'kill')
    onTestFinished(() => kill.mockRestore())
    // Only the replacement runner has this flag, so only the first runner fails.
    const prelude = `if (!process.execArgv.includes('--trace-sigint')) ${fault}`
    const sandbox = createSandbox(`${prelude}\n${readFileSync(path.join(dist, 'runner.cjs'), 'utf8')}`)
    const ends: unknown[] = []
    const running = sandbox.run(correct, [createPlan()], ({ end }) => ends.push(end))
    while (kill.mock.calls.length === 0) await vi.advanceTimersByTimeAsync(100)
    await running
    expect(ends).toEqual([{ kind: 'finished', at: 0 }])
  })
})

function createSandbox(runnerSource: string): Sandbox {
  return openSandbox(1, createTempDir({ 'runner.cjs': runnerSource }))
}

it.skipIf(isWindows)('kills only the watched processes when the workbench is killed', async () => {
  const sleepers = [0, 1].map(() => spawn('sleep', ['1000'], { stdio: 'ignore' }))
  const pids = sleepers.map(({ pid }) => `${pid}`)
  const workbench = spawn(process.execPath, [await buildReaperScript(), ...pids], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  await once(workbench.stdout, 'data')
  const exits = sleepers.map((sleeper) => once(sleeper, 'exit'))
  workbench.kill('SIGKILL')
  await exits[0]
  expect(sleepers.map(({ signalCode }) => signalCode)).toEqual(['SIGKILL', null])
  sleepers[1]?.kill()
  await exits[1]
})

/** Builds a stand-in workbench that watches two PIDs and then unwatches the second. */
async function buildReaperScript(): Promise<string> {
  const outfile = path.join(folder, 'reaper.mjs')
  await build({
    stdin: {
      contents: `import { Reaper } from './lib/runtime/sandbox/reaper.ts'
        const [runner, unrelated] = process.argv.slice(2).map(Number)
        const reaper = new Reaper(process.platform)
        for (const pid of [unrelated, runner]) reaper.watch(pid)
        reaper.unwatch(unrelated)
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
