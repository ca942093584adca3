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

it('catches a remove that deletes a concurrent add across a partition', () => {
  expect(findFailedChecks(grader, runPlan(removesByName, buildScenarioPlan(grader, 'cut')))).toEqual(['left'])
  expect(diagnoseProgram(grader, ['partition'], removesByName)).toEqual(['removes-by-name'])
})

it('diagnoses tag reuse when a node cannot re-add its own elements', () => {
  expect(diagnoseProgram(grader, ['partition'], sameTag)).toEqual(['same-tag-again'])
})
