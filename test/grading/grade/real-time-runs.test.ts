import { expect, it } from 'vitest'
import grader from '../../../exercises/1-naive-broadcast/4-batching/grader.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { loadGrader } from '../../../lib/grading/grade/load-grader.ts'
import { planRealTimeRuns, toRealTimeGrader } from '../../../lib/grading/grade/real-time-runs.ts'

it('plans at least one real-time run for every task', async () => {
  for (const task of allTasks(loadTrack(findPackageRoot())))
    expect(planRealTimeRuns(await loadGrader(findPackageRoot(), task), 1), task.number).not.toEqual([])
})

it('disables diagnoses that need exact timing', () => {
  const { mistakes } = toRealTimeGrader(grader)
  const disabled = grader.mistakes.filter((mistake) => !mistakes.includes(mistake))
  expect(disabled.map(({ slug }) => slug)).toEqual(['empty-flushes'])
})
