import { describe, expect, it, vi } from 'vitest'
import type { Message, Node } from '../../../lib/simulator/node/api.ts'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'
import { throwing } from '../fixtures.ts'

/** Delivers a `work` request with msg_id 7 to a node that runs `main`. */
function requestWork(main: (node: Node) => void, malformed?: string) {
  const harness = createNodeHarness(main)
  harness.receive('c1', { type: 'work', text: 'hi' }, 7, malformed)
  return harness
}

const onlyReply = (body: object) => [{ dest: 'c1', body, inReplyTo: 7 }]

describe('a reply', () => {
  it('is the handler’s return value', () => {
    const harness = requestWork((node) => node.on('work', ({ text }) => ({ type: 'work_ok', text })))
    expect(harness.sent).toEqual(onlyReply({ type: 'work_ok', text: 'hi' }))
  })

  it('is the resolved value of an async handler', async () => {
    const harness = requestWork((node) => node.on('work', async () => ({ type: 'work_ok' })))
    await flushPromises()
    expect(harness.sent).toEqual(onlyReply({ type: 'work_ok' }))
  })

  it('can be sent before the handler returns', () => {
    let sentInHandler = 0
    const harness = createNodeHarness((node) =>
      node.on('work', (_, message) => {
        node.reply(message, { type: 'work_ok' })
        sentInHandler = harness.sent.length
      }),
    )
    harness.receive('c1', { type: 'work' }, 1)
    expect(sentInHandler).toBe(1)
  })

  it('can be sent after the handler returns', () => {
    const harness = requestWork((node) =>
      node.on('work', (_, message) => void node.after(500, () => node.reply(message, { type: 'work_ok' }))),
    )
    harness.advanceTime(500)
    expect(harness.sent).toEqual(onlyReply({ type: 'work_ok' }))
  })

  it('is sent at most once', () => {
    const harness = requestWork((node) =>
      node.on('work', (_, message) => {
        node.reply(message, { type: 'first' })
        node.reply(message, { type: 'second' })
        return { type: 'third' }
      }),
    )
    expect(harness.sent).toEqual(onlyReply({ type: 'first' }))
  })

  it.each([undefined, null])('is not sent if the handler returns %s', (value) => {
    expect(requestWork((node) => node.on('work', () => value))).toMatchObject({ sent: [], failures: [] })
  })

  it('is not an error that the handler returns, and the failure says to throw it', () => {
    const { sent, failures } = requestWork((node) => node.on('work', () => node.error(20) as never))
    expect(sent).toEqual([])
    expect(failures).toMatchObject([{ error: expect.stringContaining('throw node.error(20)') }])
  })

  it('is error 10 if the type has no handler', () => {
    const harness = createNodeHarness(() => {})
    harness.receive('c1', { type: 'constructor' }, 7)
    const text = expect.stringContaining('"constructor"')
    expect(harness.sent).toEqual(onlyReply({ type: 'error', code: 10, text }))
  })

  it('is error 12 if the request violates the contract', () => {
    const text = 'work needs the field "amount"'
    const harness = requestWork((node) => node.on('work', () => ({ type: 'work_ok' })), text)
    expect(harness.sent).toEqual(onlyReply({ type: 'error', code: 12, text }))
  })
})

describe('a message without a msg_id', () => {
  it.each<[string, (node: Node) => void]>([
    ['its handler returns a body', (node) => node.on('note', () => ({ type: 'note_ok' }))],
    ['its handler returns a string', (node) => node.on('note', () => 'not even a body' as never)],
    ['its handler throws', (node) => node.on('note', throwing(node.error(11)))],
    ['it has no handler', () => {}],
  ])('gets no reply if %s', (_, main) => {
    const harness = createNodeHarness(main)
    harness.receive('n2', { type: 'note' })
    expect(harness).toMatchObject({ sent: [], failures: [] })
  })

  it('is ignored if it is an unsolicited reply', () => {
    let called = 0
    const harness = createNodeHarness((node) => node.on('note_ok', () => void called++))
    harness.receive('n2', { type: 'note_ok', in_reply_to: 9 })
    expect([called, harness.sent]).toEqual([0, []])
  })
})

describe('an error made with node.error', () => {
  it('becomes the reply when a handler throws it', () => {
    const harness = requestWork((node) => node.on('work', throwing(node.error(20, 'no such key'))))
    expect(harness.sent).toEqual(onlyReply({ type: 'error', code: 20, text: 'no such key' }))
  })

  it('becomes the reply when a handler’s promise rejects with it', async () => {
    const harness = requestWork((node) => node.on('work', () => Promise.reject(node.error(11))))
    await flushPromises()
    expect(harness.sent).toEqual(onlyReply({ type: 'error', code: 11, text: 'error 11' }))
  })

  it('is an Error with its code', () => {
    const { node } = createNodeHarness(() => {})
    const error = node.error(22, 'conflict')
    expect(error).toBeInstanceOf(Error)
    expect(error).toMatchObject({ name: 'NodeError', code: 22, message: 'conflict' })
  })
})

describe('a handler', () => {
  it('replaces the previous handler for its type', () => {
    const harness = requestWork((node) => {
      node.on('work', () => ({ type: 'old' }))
      node.on('work', () => ({ type: 'new' }))
    })
    expect(harness.sent).toEqual(onlyReply({ type: 'new' }))
  })

  it.each(['__proto__', 'toString'])('supports the type %s', (type) => {
    const harness = createNodeHarness((node) => node.on(type, () => ({ type: 'ok' })))
    harness.receive('c1', { type }, 7)
    expect(harness.sent).toEqual(onlyReply({ type: 'ok' }))
  })

  it('receives the body and the full message', () => {
    const handler = vi.fn()
    const body = { type: 'ping', n: 1 }
    createNodeHarness((node) => node.on('ping', handler)).receive('n3', { ...body })
    expect(handler.mock.calls).toEqual([[body, { src: 'n3', dest: 'n1', body }]])
  })

  it('must be a function', () => {
    expect(() => createNodeHarness((node) => node.on('ping', { type: 'ping_ok' } as never))).toThrow(
      'node.on("ping", …)',
    )
  })
})

describe('an out-of-band query', () => {
  it('gets the handler’s reply and sends nothing', () => {
    const harness = createNodeHarness((node) => node.on('read', () => ({ type: 'read_ok', messages: [1] })))
    expect(queryRead(harness)).toEqual([{ type: 'read_ok', messages: [1] }])
    expect(harness.sent).toEqual([])
  })

  it('gets error 10 if there is no handler', () => {
    expect(queryRead(createNodeHarness(() => {}))).toMatchObject([{ type: 'error', code: 10 }])
  })

  it('discards a reply that arrives after the next query', () => {
    const pending: Message[] = []
    const harness = createNodeHarness((node) => node.on('read', (_, message) => void pending.push(message)))
    const replies = [...queryRead(harness), ...queryRead(harness)]
    harness.node.reply(pending[0] as Message, { type: 'read_ok', messages: [] })
    expect([replies, harness.sent]).toEqual([[], []])
  })

  it('accepts a reply to a copy of the message', () => {
    const harness = createNodeHarness((node) =>
      node.on('read', (_, message) => node.reply({ ...message }, { type: 'read_ok' })),
    )
    expect([queryRead(harness), harness.sent]).toEqual([[{ type: 'read_ok' }], []])
  })

  it('matches async replies by index and ignores those to an earlier query', async () => {
    const harness = createNodeHarness((node) =>
      node.on('read', async ({ key }) => ({ type: 'read_ok', key })),
    )
    const query = (keys: string[]) => {
      const replies: unknown[] = []
      const bodies = keys.map((key) => ({ type: 'read', key }))
      harness.query(bodies, (index, body) => replies.push({ index, ...body }))
      return replies
    }
    const stale = query(['x', 'y'])
    const current = query(['x', 'y', 'z'])
    await flushPromises()
    expect(stale).toEqual([])
    expect(current).toEqual(['x', 'y', 'z'].map((key, index) => ({ index, type: 'read_ok', key })))
  })

  function queryRead(harness: ReturnType<typeof createNodeHarness>): object[] {
    const replies: object[] = []
    harness.query([{ type: 'read' }], (_, body) => replies.push(body))
    return replies
  }
})

describe('a node', () => {
  it('exposes its ID, all node IDs and its peers', () => {
    const { node } = createNodeHarness(() => {})
    expect([node.id, node.nodeIds, node.peers]).toEqual(['n1', ['n1', 'n2', 'n3'], ['n2', 'n3']])
  })

  it('sends one-way messages without ids', () => {
    const harness = createNodeHarness((node) => node.send('n2', { type: 'note', n: 1 }))
    expect(harness.sent).toEqual([{ dest: 'n2', body: { type: 'note', n: 1 } }])
  })
})
