import { expect, it } from 'vitest'
import { addContextSteps } from '../../../lib/rules/checks/context-steps.ts'
import { findCauseStep } from '../../../lib/rules/checks/steps.ts'
import { checkNoLostValues } from '../../../lib/rules/checks/values/set-workload.ts'
import type { Fault, Plan } from '../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../support/finding.ts'
import { sendOnceProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../support/run.ts'

const shrunkFrom = { nodes: 5, requests: 5, faults: 5, messages: 5 }
const links = [{ from: ['n1'], to: ['n2'] }]
const partition: Fault = { kind: 'partition', name: 'split', from: 50, to: 200, links }
const pause: Fault = { kind: 'pause', node: 'n2', from: 20, to: 300 }

function listAddedSteps(plan: Partial<Plan>) {
  const run = simulateProgram(sendOnceProgram, { operations: [broadcast(100, 'n1', 42)], ...plan })
  const failure = expectFailure(checkNoLostValues(run, workload))
  const { steps } = addContextSteps(run, failure)
  expect(findCauseStep(steps)).toBe(findCauseStep(failure.steps))
  return steps.filter((step) => !failure.steps.includes(step))
}

it('adds a fault that survived shrinking', () => {
  expect(listAddedSteps({ shrunkFrom, faults: [partition, pause] })).toMatchObject([
    { kind: 'pause', node: 'n2' },
  ])
})

it("doesn't repeat a fault whose effect a step shows", () => {
  expect(listAddedSteps({ shrunkFrom, faults: [partition] })).toEqual([])
  expect(listAddedSteps({ shrunkFrom, loss: 1 })).toEqual([])
})

it("adds nothing to a run that wasn't shrunk, since its faults may be irrelevant", () => {
  expect(listAddedSteps({ faults: [partition, pause] })).toEqual([])
})

it('adds the other request that survived shrinking, but not one of many', () => {
  const writeAt = (times: number[]) => times.map((at) => broadcast(at, 'n1', at))
  const plan = { shrunkFrom, faults: [partition] }
  expect(listAddedSteps({ ...plan, operations: writeAt([10, 100]) })).toMatchObject([
    { kind: 'send', at: 10 },
  ])
  expect(listAddedSteps({ ...plan, operations: writeAt([10, 11, 12, 13, 100]) })).toEqual([])
})
