import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/grader.ts'
import solution from '../../../../solutions/2-gossip-protocol/1-gossip-fanout/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createForwarder, selectFirst } from './forwarder.ts'

it("reports the program's own coverage next to the theory", async () => {
  const { table } = await measureDebrief(grader, createForwarder(selectFirst(1)))
  for (const [, , coverage, , complete, theory] of table.rows) {
    expect(Number.parseFloat(String(coverage))).toBeLessThanOrEqual((100 * 4) / 25)
    expect(complete).toBe('0.00% (0.00–3.70)')
    expect(Number.parseFloat(String(theory))).toBeGreaterThan(0)
  }
})

it('gives coverage a confidence interval that contains the theory', async () => {
  const { table } = await measureDebrief(grader, solution)
  const [, , coverage, theory] = table.rows[0] ?? []
  const [, low, high] = String(coverage).match(/[\d.]+/g) ?? []
  expect(theory).toBe('84.55%')
  expect(Number(low)).toBeLessThan(84.55)
  expect(Number(high)).toBeGreaterThan(84.55)
})
