import { describe, expect, it } from 'vitest'
import { echoesEachValue, isJsonEqual } from '../../../../exercises/0-warm-up/1-echo/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { echoRequest, repliesWithLatest, replyWith, simulate } from './echoer.ts'

describe('echoesEachValue', () => {
  it('ignores the order of object keys', () => {
    const reversesKeys = replyWith((echo) =>
      Object.fromEntries(Object.entries(echo as { [name: string]: Json }).reverse()),
    )
    expect(
      applyRule(echoesEachValue, simulate(reversesKeys, echoRequest({ a: 1, b: [{ c: null }] }))),
    ).toEqual({
      kind: 'holds',
    })
  })

  it('is skipped if no value is returned', () => {
    expect(
      applyRule(
        echoesEachValue,
        simulate(() => {}, echoRequest(1)),
      ).kind,
    ).toBe('skipped')
  })

  it.each<[string, (echo: Json) => unknown, Json, string]>([
    ['a stringified number', String, 1, 'type-changed'],
    ['null instead of false', () => null, false, 'type-changed'],
    ['a reordered array', (echo) => (echo as Json[]).toReversed(), [1, 2], 'value-changed'],
    ['a truncated string', (echo) => String(echo).slice(0, 2), 'abc', 'value-changed'],
  ])('rejects %s', (_, transform, value, reason) => {
    const finding = applyRule(echoesEachValue, simulate(replyWith(transform), echoRequest(value)))
    expect(finding).toMatchObject({ reason, at: 100, expected: value, actual: transform(value) })
  })

  it("rejects another client's value and points to its request", () => {
    const run = simulate(repliesWithLatest, echoRequest('a'), echoRequest('b', 'c2', 101))
    expect(applyRule(echoesEachValue, run)).toMatchObject({
      reason: 'value-from-other-request',
      expected: 'a',
      actual: 'b',
      steps: [{ at: 100 }, { at: 101 }, { at: 105, isCause: true }],
    })
  })

  it.each([100, 200])("doesn't trace a value to a request that arrived after the reply, at %i ms", (at) => {
    const run = simulate(
      replyWith(() => 'b'),
      echoRequest('a'),
      echoRequest('b', 'c2', at),
    )
    expect(applyRule(echoesEachValue, run)).toMatchObject({ reason: 'value-changed', steps: [{}, {}] })
  })

  it('recognizes a value from an earlier request with the same msg_id', () => {
    const cache = new Map<number, Json>()
    const cachesByMsgId: ProgramMain = (node) => {
      node.on('echo', ({ echo, msg_id }) => {
        if (!cache.has(msg_id)) cache.set(msg_id, echo)
        return { type: 'echo_ok', echo: cache.get(msg_id) }
      })
    }
    const finding = applyRule(
      echoesEachValue,
      simulate(cachesByMsgId, echoRequest('a'), echoRequest('b', 'c2', 101)),
    )
    expect(finding).toMatchObject({ reason: 'msg-id-collision', expected: 'b', actual: 'a' })
  })
})

it("doesn't take a missing value for null", () => {
  expect(isJsonEqual(null, undefined)).toBe(false)
})
