import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/4-batching/grader.ts'
import ticker from '../../../../solutions/1-naive-broadcast/4-batching/variants/ticker.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { noBatching } from './unbatched.ts'

it('measures the trade-off of the program that was graded', async () => {
  const [small, , large] = (await measureDebrief(grader, ticker)).table.rows
  expect(small?.[2]).toBe(4)
  expect(large?.[2]).toBeLessThan(1)
  expect(large?.[3]).toBeGreaterThan(Number(small?.[3]))
  expect((await measureDebrief(grader, noBatching)).table.rows[2]?.[2]).toBe(4)
})
