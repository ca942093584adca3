import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'

/** Starts an RPC to n2. Its result or error is appended to `outcomes`. */
function startRpc(options?: { timeoutMs?: number }) {
  const outcomes: unknown[] = []
  const harness = createNodeHarness((node: Node) => {
    node.rpc('n2', { type: 'ping' }, options).then(
      (body) => outcomes.push(body),
      (error) => outcomes.push({ code: error.code, text: error.message, isError: error instanceof Error }),
    )
  })
  return { harness, outcomes }
}

describe('an rpc', () => {
  it('is a request with a unique msg_id', () => {
    const { harness } = startRpc()
    void harness.node.rpc('n3', { type: 'ping' })
    expect(harness.sent).toEqual([
      { dest: 'n2', body: { type: 'ping' }, msgId: 1 },
      { dest: 'n3', body: { type: 'ping' }, msgId: 2 },
    ])
  })

  const ok = { type: 'ping_ok', n: 5, in_reply_to: 1 }
  const error = { type: 'error', in_reply_to: 1 }
  const noSuchKey = { code: 20, text: 'no such key' }

  it.each<[string, string, Body[], object[]]>([
    ['resolves to the body of the reply', 'n2', [ok], [ok]],
    ['rejects on an error reply', 'n2', [{ ...error, ...noSuchKey }], [{ ...noSuchKey, isError: true }]],
    ['defaults to error code 13', 'n2', [error], [{ code: 13, text: 'error 13', isError: true }]],
    ['ignores a reply from the wrong node', 'n3', [ok], []],
    ['ignores a second reply', 'n2', [ok, { ...ok, n: 6 }], [ok]],
    ['ignores a reply with an unknown in_reply_to', 'n2', [{ ...ok, in_reply_to: 99 }], []],
  ])('%s', async (_, src, replies, expected) => {
    const { harness, outcomes } = startRpc()
    for (const reply of replies) harness.receive(src, { ...reply })
    await flushPromises()
    expect([outcomes, harness.failures]).toEqual([expected, []])
  })

  it('times out with code 0 after exactly 1 s', async () => {
    const { harness, outcomes } = startRpc()
    harness.advanceTime(999)
    await flushPromises()
    expect(outcomes).toEqual([])
    harness.advanceTime(1)
    await flushPromises()
    expect(outcomes).toEqual([{ code: 0, text: expect.stringMatching(/"ping".*n2.*1000 ms/), isError: true }])
  })

  it('honors timeoutMs', async () => {
    const { harness, outcomes } = startRpc({ timeoutMs: 30 })
    harness.advanceTime(30)
    await flushPromises()
    expect(outcomes).toMatchObject([{ code: 0, text: expect.stringContaining('30 ms') }])
  })

  it('clears its timeout on a reply', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n2', { type: 'ping_ok', in_reply_to: 1 })
    const pendingTimers = harness.timers
    harness.advanceTime(5000)
    await flushPromises()
    expect([pendingTimers, outcomes.length]).toEqual([0, 1])
  })

  it('ignores a late reply', async () => {
    const { harness, outcomes } = startRpc()
    harness.advanceTime(1000)
    harness.receive('n2', { type: 'ping_ok', in_reply_to: 1 })
    await flushPromises()
    expect(outcomes).toMatchObject([{ code: 0 }])
    expect(harness.failures).toEqual([])
  })

  it('propagates an uncaught error reply to the original caller', async () => {
    const harness = createNodeHarness((node) => node.on('get', () => node.rpc('n2', { type: 'get' })))
    harness.receive('c1', { type: 'get' }, 8)
    harness.receive('n2', { ...error, ...noSuchKey })
    await flushPromises()
    expect(harness.sent.at(-1)).toEqual({ dest: 'c1', body: { type: 'error', ...noSuchKey }, inReplyTo: 8 })
  })
})
