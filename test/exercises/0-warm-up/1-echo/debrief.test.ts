import { expect, it } from 'vitest'
import grader from '../../../../exercises/0-warm-up/1-echo/grader/grader.ts'
import solution from '../../../../solutions/0-warm-up/1-echo/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { repliesWithLatest } from './echoer.ts'

it('times the replies of the program that was graded', async () => {
  expect((await measureDebrief(grader, solution)).table.rows).toEqual([[10, 30, 0]])
  expect((await measureDebrief(grader, repliesWithLatest)).table.rows[0]?.[2]).toBe(5)
})
