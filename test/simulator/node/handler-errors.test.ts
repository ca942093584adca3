import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { getHandlerLabel } from '../../../lib/simulator/trace/event.ts'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'
import { throwing } from '../fixtures.ts'

type Handler = (node: Node) => unknown

const hostileThenable = Object.defineProperty({}, 'then', { get: throwing(new Error('access denied')) })
const hostileError = new Proxy(new Error('access denied'), {
  get(target, field) {
    if (typeof field === 'symbol') throw new Error('access denied')
    return Reflect.get(target, field)
  },
})

function receivePing(handler: Handler) {
  const harness = createNodeHarness((node) => node.on('ping', () => handler(node) as never), {
    shouldReject: ({ code }) => Number.isNaN(code),
  })
  harness.receive('c1', { type: 'ping' }, 1)
  return harness
}

describe('an uncaught handler error is reported for', () => {
  const during = getHandlerLabel('ping')

  it.each<[string, Handler, unknown]>([
    ['a thrown error', throwing(new RangeError('oops')), 'RangeError: oops'],
    [
      'a thrown plain object that has a code',
      throwing({ code: 20, message: 'oops' }),
      expect.stringContaining('oops'),
    ],
    ['a string reply', () => 'done', expect.stringContaining('string: done')],
    ['a number reply', () => 0, expect.stringContaining('number: 0')],
    ['an unserializable error reply', (node) => throwing(node.error(Number.NaN))(), 'TypeError: not JSON'],
    ['a reply whose "then" getter throws', () => hostileThenable, 'Error: access denied'],
    ['a thrown proxy that throws when inspected', throwing(hostileError), 'Error: access denied'],
  ])('%s', (_, handler, error) => {
    expect(receivePing(handler)).toMatchObject({ failures: [{ during, error }], sent: [] })
  })

  it.each<[string, Handler, unknown]>([
    ['a string reply', async () => 'done', expect.stringContaining('string: done')],
    ['a rejection', () => Promise.reject(new TypeError('later')), 'TypeError: later'],
    [
      'an unserializable error reply',
      (node) => Promise.reject(node.error(Number.NaN)),
      'TypeError: not JSON',
    ],
  ])('%s from an async handler', async (_, handler, error) => {
    const harness = receivePing(handler)
    await flushPromises()
    expect(harness).toMatchObject({ failures: [{ during, error }], sent: [] })
  })
})
