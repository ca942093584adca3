import { describe, expect, it } from 'vitest'
import { checkReplyShapes } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks/reply-shapes.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { calc, type Responder, runRequests, simulate } from './calculator.ts'

const validReply = { min_fanout: 15, miss_prob: 0.007416 }
const check = (request: Body, respond: Responder) =>
  checkReplyShapes(runRequests([request], respond), 'independent')

describe('checkReplyShapes', () => {
  it.each([
    [calc(25, 0.99, 5), validReply],
    [simulate(5, 1, 1, 1), { delivery_rate: 0, avg_rounds_to_all: null }],
  ])('accepts a well-formed reply to %o', (request, reply) => {
    expect(check(request, () => reply)).toEqual({ kind: 'holds' })
  })

  it.each<[string, Responder, object]>([
    ['a missing reply', () => undefined, { reason: 'no-reply' }],
    ['an error', () => 12, { reason: 'wrong-reply-type' }],
    ['a missing field', () => ({ min_fanout: 15 }), { reason: 'invalid-field', actual: { miss_prob: null } }],
    [
      'a string field',
      () => ({ ...validReply, min_fanout: '15' }),
      { reason: 'invalid-field', actual: { min_fanout: '15' } },
    ],
    ['an extra field', () => ({ ...validReply, k: 1 }), { reason: 'extra-field' }],
  ])('rejects %s', (_, respond, failure) => {
    expect(check(calc(25, 0.99, 5), respond)).toMatchObject(failure)
  })
})

it('checks only the requests for the given model', () => {
  const requests = [calc(25, 0.99, 5, 'epidemic'), calc(25, 0.99, 5, 'independent')]
  const run = runRequests(requests, ({ model }) => (model === 'independent' ? validReply : 10))
  expect(checkReplyShapes(run, 'independent')).toEqual({ kind: 'holds' })
  expect(checkReplyShapes(run, 'epidemic').kind).toBe('fails')
})
