import { expect, it } from 'vitest'
import grader from '../../exercises/1-naive-broadcast/4-batching/grader.ts'
import { loadGrader } from '../../lib/grade/load-grader.ts'
import { realTimeGrader, realTimeRuns } from '../../lib/grade/real-time-runs.ts'
import { allTasks, loadTrack } from '../../lib/track/load.ts'
import { packageRoot } from '../../lib/track/root.ts'

it('every task has runs for real time, so that nothing passes untried', async () => {
  for (const task of allTasks(loadTrack(packageRoot())))
    expect(realTimeRuns(await loadGrader(packageRoot(), task), 1), task.number).not.toEqual([])
})

it('names no mistake in real time that only exact times can prove', () => {
  const { mistakes } = realTimeGrader(grader)
  const left = grader.mistakes.filter((mistake) => !mistakes.includes(mistake))
  expect(left.map(({ slug }) => slug)).toEqual(['empty-flushes'])
})
