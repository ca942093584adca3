import { describe, expect, it } from 'vitest'
import { answersFanout } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks/fanout-answers.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../../../support/finding.ts'
import { calc, simulate, talk } from './calculator.ts'

const right = { min_fanout: 15, miss_prob: 0.007416 }
const judged = (request: Body, answer: Parameters<typeof talk>[1]) =>
  answersFanout(talk([request], answer), 'independent')
const said = (request: Body, answer: Parameters<typeof talk>[1]) =>
  expectFailure(judged(request, answer)).message

describe('a request', () => {
  it('gets its answer', () => {
    expect(judged(calc(25, 0.99, 5), () => right)).toEqual({ kind: 'holds' })
    expect(judged(simulate(5, 1, 1, 1), () => ({ delivery_rate: 0, avg_rounds_to_all: null }))).toEqual({
      kind: 'holds',
    })
  })

  it.each<[string, Parameters<typeof talk>[1], string]>([
    ['nothing', () => undefined, 'It got no answer.'],
    [
      'an error',
      () => 12,
      'It was answered error with code 12 and text "no". The answer should be a "calc_fanout_ok".',
    ],
    [
      'less',
      () => ({ min_fanout: 15 }),
      'It was answered calc_fanout_ok with min_fanout 15. The field "miss_prob" should hold a number.',
    ],
    [
      'text',
      () => ({ ...right, min_fanout: '15' }),
      'It was answered calc_fanout_ok with min_fanout "15" and miss_prob 0.007416. The field "min_fanout" should hold a number.',
    ],
    [
      'more',
      () => ({ ...right, k: 1 }),
      'It was answered calc_fanout_ok with min_fanout 15, miss_prob 0.007416 and k 1, with a field "k" that is not documented.',
    ],
  ])('does not get %s', (_, answer, text) => {
    expect(said(calc(25, 0.99, 5), answer)).toBe(
      `A client asked for calc_fanout with nodes 25, target_prob 0.99 and rounds 5. ${text}`,
    )
  })
})

it('a request for the epidemic model is looked at where that is asked for, and there alone', () => {
  const requests = [calc(25, 0.99, 5, 'epidemic'), calc(25, 0.99, 5, 'independent')]
  const formula = talk(requests, ({ model }) => (model === 'independent' ? right : 10))
  expect(answersFanout(formula, 'independent')).toEqual({ kind: 'holds' })
  expect(answersFanout(formula, 'epidemic').kind).toBe('fails')
})
