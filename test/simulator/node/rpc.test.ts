import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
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
  it('is a request with a msg_id', () => {
    expect(startRpc().harness.sent).toEqual([{ dest: 'n2', body: { type: 'ping' }, msgId: 1 }])
  })

  it('gets a unique msg_id', () => {
    const harness = createNodeHarness((node) => {
      void node.rpc('n2', { type: 'a' })
      void node.rpc('n3', { type: 'b' })
    })
    expect(harness.sent.map(({ msgId }) => msgId)).toEqual([1, 2])
  })

  it('resolves to the body of the reply', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n2', { type: 'ping_ok', n: 5, in_reply_to: 1 })
    await flushPromises()
    expect(outcomes).toEqual([{ type: 'ping_ok', n: 5, in_reply_to: 1 }])
  })

  it('rejects on an error reply', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n2', { type: 'error', code: 20, text: 'no such key', in_reply_to: 1 })
    await flushPromises()
    expect(outcomes).toEqual([{ code: 20, text: 'no such key', isError: true }])
  })

  it('rejects with code 13 if the error reply has no code', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n2', { type: 'error', in_reply_to: 1 })
    await flushPromises()
    expect(outcomes).toEqual([{ code: 13, text: 'error 13', isError: true }])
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

  it('ignores a reply from the wrong node', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n3', { type: 'ping_ok', in_reply_to: 1 })
    await flushPromises()
    expect(outcomes).toEqual([])
  })

  it('ignores a second reply', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n2', { type: 'ping_ok', n: 1, in_reply_to: 1 })
    harness.receive('n2', { type: 'ping_ok', n: 2, in_reply_to: 1 })
    await flushPromises()
    expect(outcomes).toMatchObject([{ n: 1 }])
  })

  it('ignores a reply with an unknown in_reply_to', async () => {
    const { harness, outcomes } = startRpc()
    harness.receive('n2', { type: 'ping_ok', in_reply_to: 99 })
    await flushPromises()
    expect([outcomes, harness.failures]).toEqual([[], []])
  })

  it('propagates an uncaught error reply to the original caller', async () => {
    const harness = createNodeHarness((node) => node.on('get', () => node.rpc('n2', { type: 'get' })))
    harness.receive('c1', { type: 'get' }, 8)
    harness.receive('n2', { type: 'error', code: 20, text: 'no such key', in_reply_to: 1 })
    await flushPromises()
    expect(harness.sent.at(-1)).toEqual({
      dest: 'c1',
      body: { type: 'error', code: 20, text: 'no such key' },
      inReplyTo: 8,
    })
  })
})
