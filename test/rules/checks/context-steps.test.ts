import { assert, expect, it } from 'vitest'
import grader from '../../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import { evaluateCheck } from '../../../lib/grading/evaluate/evaluate.ts'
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

it("notes staggered timers, but doesn't count them as a fault", () => {
  const steps = listAddedSteps({ shrunkFrom, faults: [partition], startSpreadMs: 1000 })
  expect(steps.map(({ kind, standsFor }) => [kind, standsFor])).toEqual([['note', undefined]])
})

it("doesn't repeat a fault whose effect a step shows", () => {
  expect(listAddedSteps({ shrunkFrom, faults: [partition] })).toEqual([])
  expect(listAddedSteps({ shrunkFrom, loss: 1 })).toEqual([])
})

it("adds nothing to a graded run that wasn't shrunk, since its faults may be irrelevant", () => {
  const run = simulateProgram(sendOnceProgram, {
    operations: [broadcast(100, 'n1', 42)],
    faults: [partition, pause],
  })
  const [check] = grader.checks
  assert(check)
  const finding = checkNoLostValues(run, workload)
  expect(evaluateCheck({ ...check, evaluate: () => finding }, run)).toEqual(finding)
})

it('shows or counts every other request', () => {
  const listWith = (times: number[]) =>
    listAddedSteps({
      shrunkFrom,
      faults: [partition],
      operations: times.map((at) => broadcast(at, 'n1', at)),
    })
  expect(listWith([10, 100])).toMatchObject([{ kind: 'send', at: 10 }])
  expect(listWith([10, 11, 12, 13, 14, 15, 100])).toMatchObject([
    { at: 10, standsFor: { kind: 'request', count: 5 } },
    { kind: 'send', at: 15 },
  ])
})

it('shows or counts every fault', () => {
  const pauses = [1, 3, 5, 7, 9].map((from): Fault => ({ ...pause, from, to: from + 1 }))
  const slow: Fault = { kind: 'latency', from: 20, to: 30, latency: { kind: 'constant', ms: 99 } }
  expect(listAddedSteps({ shrunkFrom, faults: [partition, ...pauses, slow] })).toMatchObject([
    { at: 1, standsFor: { kind: 'fault', count: 4 } },
    { kind: 'pause', at: 9 },
    { at: 20, standsFor: { kind: 'fault', count: 1 } },
  ])
})

it("shows each move of a hand-played plan, and folds the playground's traffic", () => {
  const traffic = [30, 31, 32, 33, 34].map((at) => ({ ...broadcast(at, 'n1', at), isTraffic: true }))
  const added = listAddedSteps({
    faults: [partition, { kind: 'duplicate-message', at: 15, message: 'n1>n2#1' }],
    operations: [broadcast(10, 'n1', 10), ...traffic, broadcast(100, 'n1', 42)],
  })
  expect(added).toMatchObject([
    { kind: 'send', at: 10 },
    { kind: 'deliver', at: 25 },
    { at: 30, standsFor: { kind: 'request', count: 4 } },
    { kind: 'send', at: 34 },
    { kind: 'partition', at: 50 },
  ])
})

it("doesn't round a fault's end to before its start", () => {
  const faults = [
    { ...partition, to: 4000 },
    { ...pause, from: 3001, to: 3002 },
  ]
  const steps = listAddedSteps({ shrunkFrom, faults, operations: [broadcast(3100, 'n1', 42)], until: 9000 })
  expect(steps[0]?.text).toContain('3.002 s')
})
