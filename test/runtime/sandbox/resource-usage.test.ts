import { existsSync } from 'node:fs'
import fs from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { OutputReader } from '../../../lib/runtime/sandbox/output-reader.ts'
import { parsePsOutput, readResourceUsage } from '../../../lib/runtime/sandbox/resource-usage.ts'
import { RunnerProcess } from '../../../lib/runtime/sandbox/runner-process.ts'
import { Watchdog } from '../../../lib/runtime/sandbox/watchdog.ts'
import { createPlan } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const plan = createPlan({ nodes: ['n1'] })

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

it.each([
  ['  0:01.23  2048\n', { cpuMs: 1230, residentBytes: 2 ** 21 }],
  ['123:45.67     1\n', { cpuMs: 7_425_670, residentBytes: 1024 }],
  ['01:02:03 1\n', { cpuMs: 3_723_000, residentBytes: 1024 }],
  ['', undefined],
])('reads %j from ps', (output, usage) => {
  expect(parsePsOutput(output)).toEqual(usage)
})

it.each([
  { cpuMsPerTick: 1, kind: 'unresponsive' },
  { cpuMsPerTick: 0, kind: 'runner-failed' },
])('reports $kind for a silent runner that gets $cpuMsPerTick% of a core', async ({ cpuMsPerTick, kind }) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  let ticks = 0
  const readUsage = async () => ({ cpuMs: cpuMsPerTick * ticks++, residentBytes: 0 })
  const runner = { chunksReceived: 0, readUsage } as RunnerProcess
  const reader = new OutputReader({ plan, earlierEvents: undefined, answer: () => {} })
  const status = await new Promise((resolve) => {
    new Watchdog({ runner, heartbeatTimeoutMs: 2000 }, reader, resolve)
    vi.advanceTimersByTime(300_000)
  })
  expect(status).toMatchObject({ kind })
})

describe.runIf(existsSync('/bin/ps'))('without /proc', () => {
  beforeEach(() => {
    const { readFile } = fs
    vi.spyOn(fs, 'readFile').mockImplementation((file, options) =>
      `${file}`.startsWith('/proc/') ? Promise.reject(new Error('ENOENT')) : readFile(file, options),
    )
    syncBuiltinESMExports()
  })

  it('agrees with the CPU time that a process measures itself', async () => {
    const readOwnMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000
    const before = readOwnMs()
    const usage = await readResourceUsage(process.pid)
    expect(fs.readFile).toHaveBeenCalled()
    // Linux's ps rounds down to whole seconds.
    expect(usage?.cpuMs).toBeGreaterThan(before - 1100)
    expect(usage?.cpuMs).toBeLessThan(readOwnMs() + 100)
  })

  it('waits for a runner that gets no CPU time', async () => {
    const bundle = await harness.bundle('export default () => {}')
    const load = vi.spyOn(RunnerProcess.prototype, 'load')
    await runBundle(harness.sandbox, bundle, [plan])
    const runner = load.mock.contexts[0] as RunnerProcess
    const readUsage = vi.spyOn(runner, 'readUsage')
    process.kill(runner.pid as number, 'SIGSTOP')
    const running = runBundle(harness.sandbox, bundle, [plan])
    await expect.poll(() => readUsage.mock.calls.length).toBeGreaterThan(12)
    process.kill(runner.pid as number, 'SIGCONT')
    expect(await running).toMatchObject([{ end: { kind: 'finished' } }])
    expect(load).toHaveBeenCalledTimes(2)
  })

  it('stops and locates an infinite loop', async () => {
    const [trace] = await harness.run('export default () => {\n  while (true) {}\n}', plan)
    expect(trace?.end).toMatchObject({ kind: 'stuck', location: { line: 2 } })
  })
})
