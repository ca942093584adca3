import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/4-last-seat/grader.ts'
import stub from '../../../../exercises/5-beyond-the-track/4-last-seat/stub.ts'
import oneOwner from '../../../../solutions/5-beyond-the-track/4-last-seat/mistakes/one-owner.ts'
import fixedShares from '../../../../solutions/5-beyond-the-track/4-last-seat/mistakes/shares-stay.ts'
import ledger from '../../../../solutions/5-beyond-the-track/4-last-seat/variants/gossiped-ledger.ts'
import { runPlan } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  diagnoseProgram,
  findFailedChecks,
  testScenarios,
} from '../../../support/task-grading.ts'

testScenarios(grader, { 'a ledger': ledger })

it('passes the stub with a single seller, but catches it overselling in a partition', () => {
  expect(findFailedChecks(grader, runPlan(stub, buildScenarioPlan(grader, 'one-door')))).toEqual([])
  expect(findFailedChecks(grader, runPlan(stub, buildScenarioPlan(grader, 'cut')))).toEqual(['oversold'])
  expect(diagnoseProgram(grader, ['cut'], stub)).toEqual(['sells-the-whole'])
})

it('passes fixed shares in a partition, but fails them when all buyers use one node', () => {
  expect(findFailedChecks(grader, runPlan(fixedShares, buildScenarioPlan(grader, 'cut')))).toEqual([])
  expect(findFailedChecks(grader, runPlan(fixedShares, buildScenarioPlan(grader, 'one-door')))).toEqual([
    'refused',
    'sold-out',
  ])
  expect(diagnoseProgram(grader, ['one-door'], fixedShares)).toEqual(['shares-stay'])
})

it('does not mistake a lost reply to a forwarded purchase for a lost transfer', () => {
  expect(diagnoseProgram(grader, ['cut', 'lossy'], oneOwner)).toEqual(['one-owner'])
})
