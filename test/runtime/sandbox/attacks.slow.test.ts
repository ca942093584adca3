import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { attacksByVerdict } from './attacks.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()

describe.each(attacksByVerdict)('the verdict %s', (verdict, attacks) => {
  it.each(attacks)('is reported for $name', async ({ program, expected }) => {
    const { report, failure } = await harness.grade(program)
    expect(report.verdict).toBe(verdict)
    expect(failure).toMatchObject(expected)
  })
})

describe('after the attacks', () => {
  it('the same sandbox still passes a correct program', async () => {
    await harness.expectPass(harness.solution)
  })

  it('this process has stayed under 300 MB', () => {
    // The high-water mark of the whole test worker, vitest included.
    expect(process.resourceUsage().maxRSS / 1024).toBeLessThan(300)
  })

  it.runIf(process.platform === 'linux')(
    'one runner is left, and none once the sandbox is closed',
    async () => {
      await expect.poll(() => listLiveRunners(process.pid)).toHaveLength(1)
      harness.sandbox.close()
      await expect.poll(() => listLiveRunners(process.pid)).toEqual([])
    },
  )
})

function listLiveRunners(parent: number): string[] {
  return readdirSync('/proc')
    .filter((pid) => /^\d+$/.test(pid))
    .filter((pid) => {
      try {
        const status = readFileSync(`/proc/${pid}/status`, 'utf8')
        return (
          status.includes(`PPid:\t${parent}\n`) &&
          !status.includes('State:\tZ') &&
          readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('runner.cjs')
        )
      } catch {
        // The process exited during the scan.
        return false
      }
    })
}
