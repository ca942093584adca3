import { expect, it } from 'vitest'
import grader from '../../exercises/1-naive-broadcast/4-batching/grader.ts'
import { realTimeGrader } from '../../lib/grade/real-time-runs.ts'

it('names no mistake in real time that only exact times can prove', () => {
  const { mistakes } = realTimeGrader(grader)
  const left = grader.mistakes.filter((mistake) => !mistakes.includes(mistake))
  expect(left.map(({ slug }) => slug)).toEqual(['empty-flushes'])
})
