import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/4-anti-entropy/grader/grader.ts'
import periodic from '../../../../solutions/2-gossip-protocol/3-gossip-timer/solution.ts'
import oneDigest from '../../../../solutions/2-gossip-protocol/4-anti-entropy/variants/syn-ack-ack2.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createSyncer } from './syncer.ts'

it("compares the program's idle traffic with that of 2.3, per exchange", async () => {
  const { summary, table, limitation } = await measureDebrief(grader, oneDigest, periodic)
  const [, before, after] = table.rows.at(-1) ?? []
  expect(before).toBeGreaterThan(5000)
  expect(after).toBeLessThan(200)
  expect(summary).toContain('our 2.3 starts about 10 exchanges/s')
  expect(limitation).toContain('expensive to repair')
}, 60_000)

it('gives no credit for exchanging less often', async () => {
  const createWasteful = (everyMs: number) =>
    createSyncer({ sendsFullState: true, digest: (values) => values.length, everyMs })
  const { summary, table } = await measureDebrief(grader, createWasteful(400), createWasteful(200))
  const [, before, after] = table.rows.at(-1) ?? []
  expect(after).toBeGreaterThan(2000)
  expect(Number(before) / Number(after)).toBeCloseTo(1, 1)
  expect(summary).toMatch(/your digests save (little|nothing)/)
}, 60_000)
