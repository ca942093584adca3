import { describe, expect, it } from 'vitest'
import {
  epidemicModel,
  findsMinFanout,
  independentModel,
} from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../../../support/finding.ts'
import { calc, runRequests } from './calculator.ts'

const checkIndependentFanouts = (run: Run) => applyRule(() => findsMinFanout(run, independentModel), run)
const checkEpidemicFanouts = (run: Run) => applyRule(() => findsMinFanout(run, epidemicModel), run)
const replyWith = (fanout: number, miss: number) => () => ({ min_fanout: fanout, miss_prob: miss })

describe('the independent model', () => {
  const check = (request: Body, fanout: number, miss: number) =>
    checkIndependentFanouts(runRequests([request], replyWith(fanout, miss)))

  it('accepts the smallest fanout with a miss probability rounded to six places', () => {
    const requests = [calc(25, 0.99, 5), calc(25, 0.99, 5, 'independent')]
    expect(checkIndependentFanouts(runRequests(requests, replyWith(15, 0.007416)))).toEqual({ kind: 'holds' })
  })

  it.each([
    [14, 0.0125587],
    [16, 0.0041152],
    [3, 0.512909],
  ])('rejects fanout %i', (fanout, miss) => {
    expect(check(calc(25, 0.99, 5), fanout, miss)).toMatchObject({
      reason: 'wrong-fanout',
      expected: { fanout: 15, miss: expect.closeTo(0.007415771, 8) },
      actual: { fanout, miss },
    })
  })

  it('rejects a wrong miss probability', () => {
    expect(check(calc(25, 0.99, 5), 15, 0.9926)).toMatchObject({ reason: 'wrong-miss-probability' })
  })

  it('ignores error replies and requests for the other model', () => {
    const requests = [calc(25, 0.99, 5, 'epidemic'), calc(25, 0.99, 5)]
    const run = runRequests(requests, ({ model }) =>
      model === undefined ? 10 : { min_fanout: 1, miss_prob: 0 },
    )
    expect(checkIndependentFanouts(run)).toEqual({ kind: 'holds' })
  })
})

describe('the epidemic model', () => {
  it.each([
    [25, 0.99, 5, 3, 0.005274],
    [25, 0.99, 10, 2, 0],
  ])('with %i nodes, target %f and %i rounds, accepts fanout %i', (nodes, target, rounds, fanout, miss) => {
    const exact = miss || epidemicModel.computeMiss({ nodes, target, rounds }, fanout)
    const run = runRequests([calc(nodes, target, rounds, 'epidemic')], replyWith(fanout, exact))
    expect(checkEpidemicFanouts(run)).toEqual({ kind: 'holds' })
  })

  it('rejects the result of the independent model', () => {
    const run = runRequests([calc(25, 0.99, 5, 'epidemic')], replyWith(15, 0.007416))
    expect(expectFailure(checkEpidemicFanouts(run))).toMatchObject({
      reason: 'wrong-fanout',
      expected: { fanout: 3, miss: expect.closeTo(0.005274, 5) },
    })
  })
})
