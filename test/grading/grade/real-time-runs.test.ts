import { expect, it } from 'vitest'
import grader from '../../../exercises/1-naive-broadcast/4-batching/grader.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { loadGrader } from '../../../lib/grading/grade/load-grader.ts'
import { planRealTimeRuns, toRealTimeGrader } from '../../../lib/grading/grade/real-time-runs.ts'

it('every task has runs for real time, so that nothing passes untried', async () => {
  for (const task of allTasks(loadTrack(findPackageRoot())))
    expect(planRealTimeRuns(await loadGrader(findPackageRoot(), task), 1), task.number).not.toEqual([])
})

it('names no mistake in real time that only exact times can prove', () => {
  const { mistakes } = toRealTimeGrader(grader)
  const left = grader.mistakes.filter((mistake) => !mistakes.includes(mistake))
  expect(left.map(({ slug }) => slug)).toEqual(['empty-flushes'])
})
