import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/4-last-seat/grader.ts'
import stub from '../../../../exercises/5-beyond-the-track/4-last-seat/stub.ts'
import oneOwner from '../../../../solutions/5-beyond-the-track/4-last-seat/mistakes/one-owner.ts'
import sharesStay from '../../../../solutions/5-beyond-the-track/4-last-seat/mistakes/shares-stay.ts'
import ledger from '../../../../solutions/5-beyond-the-track/4-last-seat/variants/gossiped-ledger.ts'
import { failedChecks, namedBy, planOf, testScenarios } from '../../../support/graded.ts'
import { runPlan } from '../../../support/run.ts'

testScenarios(grader, { 'a ledger': ledger })

it('the stub sells one seat after the other, until a cut shows what it lacks', () => {
  expect(failedChecks(grader, runPlan(stub, planOf(grader, 'one-door')))).toEqual([])
  expect(failedChecks(grader, runPlan(stub, planOf(grader, 'cut')))).toEqual(['oversold'])
  expect(namedBy(grader, ['cut'], stub)).toEqual(['sells-the-whole'])
})

it('shares that stay where they are do for a cut, and not for a crowd at one door', () => {
  expect(failedChecks(grader, runPlan(sharesStay, planOf(grader, 'cut')))).toEqual([])
  expect(failedChecks(grader, runPlan(sharesStay, planOf(grader, 'one-door')))).toEqual([
    'refused',
    'sold-out',
  ])
  expect(namedBy(grader, ['one-door'], sharesStay)).toEqual(['shares-stay'])
})

it('a lost answer to a forwarded sale is not taken for a lost gift', () => {
  expect(namedBy(grader, ['cut', 'lossy'], oneOwner)).toEqual(['one-owner'])
})
