import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createForwarder, selectFirst } from './forwarder.ts'

it("reports the program's own coverage next to the theory", async () => {
  const { table } = await measureDebrief(grader, createForwarder(selectFirst(1)))
  for (const [, , reached, complete, theory] of table.rows) {
    expect(reached).toBeLessThanOrEqual(4)
    expect(complete).toBe(0)
    expect(theory).toBeGreaterThan(0)
  }
})
