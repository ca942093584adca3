import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/grader.ts'
import forwardOnce from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/simulates-forward-once.ts'
import solution from '../../../../solutions/2-gossip-protocol/2-fanout-probability/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it("contrasts the one-sender bound with the program's own simulation", async () => {
  const { summary, table } = await measureDebrief(grader, solution)
  expect(summary).toContain('met the 99% target with K = 3, where the one-sender bound calls for K = 15')
  // P(one) is 1 − (22/24)⁵.
  expect(table.rows[0]).toEqual([2, '35.28%', expect.stringMatching(/^7\d\.\d\d% \(\S+–\S+\)$/), '73.40%'])
  expect((await measureDebrief(grader, forwardOnce)).summary).not.toContain('K = 3')
})
