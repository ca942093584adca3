import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/4-batching/grader/grader.ts'
import ticker from '../../../../solutions/1-naive-broadcast/4-batching/variants/fixed-interval.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { noBatching } from './unbatched.ts'

it('measures the trade-off of the program that was graded', async () => {
  const { summary, table } = await measureDebrief(grader, ticker)
  const [short, , long] = table.rows
  expect(short?.[1]).toBeGreaterThan(2)
  expect(long?.[1]).toBeLessThan(1)
  expect(long?.[2]).toBeGreaterThan(Number(short?.[2]))
  expect(summary).toContain('You send fewer messages, but values arrive later')
})

it('keeps the timers out of phase when it configures the nodes', async () => {
  const [, , long] = (await measureDebrief(grader, ticker)).table.rows
  // The median value makes three hops. That takes 2.5 intervals in lockstep, and about 1.5 out of phase.
  expect(long?.[2]).toBeLessThan(2.25 * 250)
})

it("claims no trade-off if the delay doesn't change the figures", async () => {
  const { summary, table } = await measureDebrief(grader, noBatching)
  expect(table.rows.map((row) => row[1])).toEqual([4, 4, 4])
  expect(summary).not.toContain('You send fewer messages, but values arrive later')
})
