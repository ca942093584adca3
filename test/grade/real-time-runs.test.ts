import { expect, it } from 'vitest'
import { loadGrader } from '../../lib/grade/load-grader.ts'
import { realTimeRuns } from '../../lib/grade/real-time-runs.ts'
import { allTasks, loadTrack } from '../../lib/track/load.ts'
import { packageRoot } from '../../lib/track/root.ts'

it('every task has runs for real time, so that nothing passes untried', async () => {
  for (const task of allTasks(loadTrack(packageRoot())))
    expect(realTimeRuns(await loadGrader(packageRoot(), task), 1), task.number).not.toEqual([])
})
