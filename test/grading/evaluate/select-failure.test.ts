import { expect, it } from 'vitest'
import grader from '../../../exercises/1-naive-broadcast/4-batching/grader/grader.ts'
import { evaluateRun } from '../../../lib/grading/evaluate/evaluate.ts'
import { selectFailure } from '../../../lib/grading/evaluate/select-failure.ts'
import { addRun, createTally } from '../../../lib/grading/evaluate/tally.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { runPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'

it('prefers a short workload on five nodes to a long one on two', () => {
  const select = (...scenarios: string[]) => {
    let tally = createTally(grader, [])
    for (const name of scenarios)
      tally = addRun(tally, evaluateRun(grader, runPlan(storeOnlyProgram, buildScenarioPlan(grader, name))))
    return selectFailure(tally)?.failingRun.run.plan.scenario
  }
  expect(select('long-stream')).toBe('long-stream')
  expect(select('long-stream', 'mesh-5')).toBe('mesh-5')
})
