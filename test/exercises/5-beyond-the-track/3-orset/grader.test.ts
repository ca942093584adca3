import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/3-orset/grader.ts'
import removesByName from '../../../../solutions/5-beyond-the-track/3-orset/mistakes/removes-by-name.ts'
import sameTag from '../../../../solutions/5-beyond-the-track/3-orset/mistakes/same-tag-again.ts'
import solution from '../../../../solutions/5-beyond-the-track/3-orset/solution.ts'
import { runPlan } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  diagnoseProgram,
  findFailedChecks,
  testScenarios,
} from '../../../support/task-grading.ts'

testScenarios(grader, { 'the solution': solution })

it('what was added on the other side of a cut is missed where a removal takes it away', () => {
  expect(findFailedChecks(grader, runPlan(removesByName, buildScenarioPlan(grader, 'cut')))).toEqual(['left'])
  expect(diagnoseProgram(grader, ['cut'], removesByName)).toEqual(['removes-by-name'])
})

it('who can add again what others added, and not what it added itself, uses a name twice', () => {
  expect(diagnoseProgram(grader, ['lossy'], sameTag)).toEqual(['same-tag-again'])
})
