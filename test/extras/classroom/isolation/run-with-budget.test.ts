import { tmpdir } from 'node:os'
import { describe, expect, it } from 'vitest'
import {
  type ProcessBudget,
  runWithBudget,
} from '../../../../lib/extras/classroom/isolation/run-with-budget.ts'

function run(script: string, limits: Partial<ProcessBudget>) {
  const budget = { cpuMs: 60_000, memoryBytes: 2 ** 30, outputBytes: 2 ** 20, elapsedMs: 60_000, ...limits }
  const { signal } = new AbortController()
  return runWithBudget([process.execPath, '--eval', script], budget, { cwd: tmpdir(), env: {}, signal })
}

describe.runIf(process.platform === 'linux')('runWithBudget', () => {
  it('counts the CPU time of children that have exited', async () => {
    const script = "for (;;) child_process.execFileSync(process.execPath, ['--eval', '0'])"
    expect(await run(script, { cpuMs: 400 })).toEqual({ kind: 'over-budget', resource: 'cpu' })
  })

  it('adds up the memory of all processes', async () => {
    const hold = 'globalThis.kept = Buffer.alloc(2 ** 27, 1); setInterval(() => {}, 1000)'
    const script = `for (let i = 0; i < 3; i++) child_process.spawn(process.execPath, ['--eval', '${hold}'])`
    expect(await run(script, { memoryBytes: 3 * 2 ** 27 })).toEqual({
      kind: 'over-budget',
      resource: 'memory',
    })
  })

  it("doesn't charge a stall to the budget", async () => {
    const result = await run("process.kill(process.pid, 'SIGSTOP')", { cpuMs: 500, elapsedMs: 800 })
    expect(result.kind).toBe('failed')
  })
})
