import { afterEach, expect, it, vi } from 'vitest'
import { RunnerProcess } from '../../../lib/runtime/sandbox/runner-process.ts'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const plan = createPlan({ nodes: ['n1'] })
const createProgram = (body: string) => `export default (node) => { ${body} }`

afterEach(() => void vi.restoreAllMocks())

it.each([
  { name: 'a short run', body: "console.log('old')", runners: 1 },
  {
    name: 'a long run',
    body: "node.every(1, () => node.send('n1', { type: 'x' })); node.on('x', () => {})",
    runners: 1,
  },
  { name: 'an infinite loop', body: 'while (true) {}', runners: 2 },
])(
  'reports only the next program after canceling $name, with $runners runner(s) in all',
  async ({ body, runners }) => {
    const bundle = await harness.bundle(createProgram(body))
    // Waits for any run that an earlier test has left.
    await harness.run(createProgram(''), plan)
    const load = vi.spyOn(RunnerProcess.prototype, 'load')
    const kill = vi.spyOn(RunnerProcess.prototype, 'kill')
    // Without the watchdog, a busy machine can't get a healthy runner killed.
    if (runners === 1) vi.spyOn(globalThis, 'setInterval').mockReturnValue(undefined as never)
    const controller = new AbortController()
    const runner = harness.sandbox.reserve(controller.signal)
    const [onTrace, onProgress] = [vi.fn(), vi.fn()]
    const long = { ...plan, until: 20_000 }
    const abandonment = { maxWork: 20_000, isActive: () => false, onAbandon: onTrace }
    const running = runner.run(bundle, [long, long], onTrace, { abandonment, onProgress })
    controller.abort()
    await expect(running).rejects.toBe(controller.signal.reason)
    await expect(runner.record(bundle, plan)).rejects.toBe(controller.signal.reason)

    const [trace] = await harness.run(createProgram("console.log('new')"), plan)
    expect(getLogs(trace)).toEqual(['new'])
    expect(onTrace).not.toHaveBeenCalled()
    // Every millisecond of the long run has an event, and a checkpoint comes after a tenth of `maxWork`.
    expect(Math.max(...onProgress.mock.calls.flat())).toBeLessThanOrEqual(2000)
    expect(load).toHaveBeenCalledTimes(2)
    expect([new Set(load.mock.contexts).size, new Set(kill.mock.contexts).size]).toEqual([
      runners,
      runners - 1,
    ])
  },
)
