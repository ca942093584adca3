import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { getHandlerLabel } from '../../../lib/simulator/trace/event.ts'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'

describe('an uncaught handler error is reported for', () => {
  const withHandler = (handler: () => unknown) => (node: Node) => node.on('ping', handler as never)

  it.each<[string, (node: Node) => void, string]>([
    [
      'a thrown error',
      withHandler(() => {
        throw new RangeError('oops')
      }),
      'RangeError: oops',
    ],
    [
      'a thrown plain object that has a code',
      withHandler(() => {
        throw { code: 20, message: 'oops' }
      }),
      'oops',
    ],
    ['a string reply', withHandler(() => 'done'), 'string: done'],
    ['a number reply', withHandler(() => 0), 'number: 0'],
    ['an async string reply', withHandler(async () => 'done'), 'string: done'],
    [
      'a rejected promise',
      withHandler(async () => {
        throw new TypeError('later')
      }),
      'TypeError: later',
    ],
  ])('%s', async (_, main, error) => {
    const harness = createNodeHarness(main)
    harness.receive('c1', { type: 'ping' }, 1)
    await flushPromises()
    expect(harness.failures).toEqual([
      { during: getHandlerLabel('ping'), error: expect.stringContaining(error) },
    ])
    expect(harness.sent).toEqual([])
  })

  it('an unserializable error reply', () => {
    const harness = createNodeHarness(
      (node) =>
        node.on('ping', () => {
          throw node.error(Number.NaN, 'invalid code')
        }),
      { shouldReject: ({ code }) => Number.isNaN(code) },
    )
    harness.receive('c1', { type: 'ping' }, 1)
    expect(harness.failures).toEqual([{ during: getHandlerLabel('ping'), error: 'TypeError: not JSON' }])
  })

  it('an unserializable error reply from an async handler', async () => {
    const harness = createNodeHarness(
      (node) =>
        node.on('ping', async () => {
          throw node.error(Number.NaN)
        }),
      { shouldReject: ({ code }) => Number.isNaN(code) },
    )
    harness.receive('c1', { type: 'ping' }, 1)
    await flushPromises()
    expect(harness.failures).toEqual([{ during: getHandlerLabel('ping'), error: 'TypeError: not JSON' }])
  })

  it.each<[string, () => unknown]>([
    [
      'a reply whose "then" getter throws',
      () =>
        Object.defineProperty({}, 'then', {
          get() {
            throw new Error('access denied')
          },
        }),
    ],
    [
      'a thrown proxy that throws when inspected',
      () => {
        throw new Proxy(new Error('access denied'), {
          get(target, field) {
            if (typeof field === 'symbol') throw new Error('access denied')
            return Reflect.get(target, field)
          },
        })
      },
    ],
  ])('%s', (_, handler) => {
    const harness = createNodeHarness(withHandler(handler))
    harness.receive('c1', { type: 'ping' }, 1)
    expect(harness.failures).toEqual([{ during: getHandlerLabel('ping'), error: 'Error: access denied' }])
  })
})
