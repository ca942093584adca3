import { describe, expect, it } from 'vitest'
import type { Message } from '../../../lib/simulator/node/api.ts'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'

describe('a reply', () => {
  it('is the handler’s return value', () => {
    const harness = createNodeHarness((node) => node.on('echo', ({ text }) => ({ type: 'echo_ok', text })))
    harness.receive('c1', { type: 'echo', text: 'hi' }, 7)
    expect(harness.sent).toEqual([{ dest: 'c1', body: { type: 'echo_ok', text: 'hi' }, inReplyTo: 7 }])
  })

  it('is the resolved value of an async handler', async () => {
    const harness = createNodeHarness((node) => node.on('echo', async () => ({ type: 'echo_ok' })))
    harness.receive('c1', { type: 'echo' }, 1)
    await flushPromises()
    expect(harness.sent).toEqual([{ dest: 'c1', body: { type: 'echo_ok' }, inReplyTo: 1 }])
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
    const harness = createNodeHarness((node) =>
      node.on('work', (_, message) => {
        node.after(500, () => node.reply(message, { type: 'work_ok' }))
      }),
    )
    harness.receive('c1', { type: 'work' }, 1)
    harness.advanceTime(500)
    expect(harness.sent).toEqual([{ dest: 'c1', body: { type: 'work_ok' }, inReplyTo: 1 }])
  })

  it('is sent at most once', () => {
    const harness = createNodeHarness((node) =>
      node.on('work', (_, message) => {
        node.reply(message, { type: 'first' })
        node.reply(message, { type: 'second' })
        return { type: 'third' }
      }),
    )
    harness.receive('c1', { type: 'work' }, 1)
    expect(harness.sent.map(({ body }) => body)).toEqual([{ type: 'first' }])
  })

  it('is not sent if the handler returns undefined or null', () => {
    const harness = createNodeHarness((node) => {
      node.on('nothing', () => {})
      node.on('null', () => null)
    })
    harness.receive('c1', { type: 'nothing' }, 1)
    harness.receive('c1', { type: 'null' }, 2)
    expect(harness).toMatchObject({ sent: [], failures: [] })
  })

  it('is error 10 if the type has no handler', () => {
    const harness = createNodeHarness(() => {})
    harness.receive('c1', { type: 'constructor' }, 3)
    expect(harness.sent).toEqual([
      {
        dest: 'c1',
        body: { type: 'error', code: 10, text: expect.stringContaining('"constructor"') },
        inReplyTo: 3,
      },
    ])
  })

  it('is error 12 if the request violates the contract', () => {
    const harness = createNodeHarness((node) => node.on('echo', () => ({ type: 'echo_ok' })))
    harness.receive('c1', { type: 'echo' }, 4, 'echo needs the field "text"')
    expect(harness.sent).toEqual([
      { dest: 'c1', body: { type: 'error', code: 12, text: 'echo needs the field "text"' }, inReplyTo: 4 },
    ])
  })
})

describe('a message without a msg_id', () => {
  it('gets no reply, regardless of the return value', () => {
    const harness = createNodeHarness((node) => {
      node.on('note', () => ({ type: 'note_ok' }))
      node.on('invalid', () => 'not even a body' as never)
    })
    harness.receive('n2', { type: 'note' })
    harness.receive('n2', { type: 'invalid' })
    expect(harness).toMatchObject({ sent: [], failures: [] })
  })

  it('gets no error reply if it has no handler', () => {
    const harness = createNodeHarness(() => {})
    harness.receive('n2', { type: 'note' })
    expect(harness.sent).toEqual([])
  })

  it('gets no error reply if its handler throws', () => {
    const harness = createNodeHarness((node) =>
      node.on('note', () => {
        throw node.error(11)
      }),
    )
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
    const harness = createNodeHarness((node) =>
      node.on('get', () => {
        throw node.error(20, 'no such key')
      }),
    )
    harness.receive('c1', { type: 'get' }, 1)
    expect(harness.sent).toEqual([
      { dest: 'c1', body: { type: 'error', code: 20, text: 'no such key' }, inReplyTo: 1 },
    ])
  })

  it('becomes the reply when a handler’s promise rejects with it', async () => {
    const harness = createNodeHarness((node) =>
      node.on('get', async () => {
        throw node.error(11)
      }),
    )
    harness.receive('c1', { type: 'get' }, 1)
    await flushPromises()
    expect(harness.sent.map(({ body }) => body)).toEqual([{ type: 'error', code: 11, text: 'error 11' }])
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
    const harness = createNodeHarness((node) => {
      node.on('ping', () => ({ type: 'old' }))
      node.on('ping', () => ({ type: 'new' }))
    })
    harness.receive('c1', { type: 'ping' }, 1)
    expect(harness.sent.map(({ body }) => body)).toEqual([{ type: 'new' }])
  })

  it('supports types named after Object.prototype properties', () => {
    const harness = createNodeHarness((node) => {
      node.on('__proto__', () => ({ type: 'ok' }))
      node.on('toString', () => ({ type: 'also_ok' }))
    })
    harness.receive('c1', { type: '__proto__' }, 1)
    harness.receive('c1', { type: 'toString' }, 2)
    expect(harness.sent.map(({ body }) => body)).toEqual([{ type: 'ok' }, { type: 'also_ok' }])
  })

  it('receives the body and the full message', () => {
    const seen: [unknown, Message][] = []
    const harness = createNodeHarness((node) =>
      node.on('ping', (body, message) => void seen.push([body, message])),
    )
    harness.receive('n3', { type: 'ping', n: 1 })
    expect(seen).toEqual([
      [
        { type: 'ping', n: 1 },
        { src: 'n3', dest: 'n1', body: { type: 'ping', n: 1 } },
      ],
    ])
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

  it('does not affect a pending request', () => {
    const pending: Message[] = []
    const harness = createNodeHarness((node) => {
      node.on('work', (_, message) => void pending.push(message))
      node.on('read', () => ({ type: 'read_ok', messages: [] }))
    })
    harness.receive('c1', { type: 'work' }, 1)
    queryRead(harness)
    harness.node.reply(pending[0] as Message, { type: 'work_ok' })
    expect(harness.sent).toEqual([{ dest: 'c1', body: { type: 'work_ok' }, inReplyTo: 1 }])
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
    const query = (keys: string[], replies: [number, unknown][]) =>
      harness.query(
        keys.map((key) => ({ type: 'read', key })),
        (index, body) => replies.push([index, (body as { key: unknown }).key]),
      )
    const stale: [number, unknown][] = []
    const current: [number, unknown][] = []
    query(['x', 'y'], stale)
    query(['x', 'y', 'z'], current)
    await Promise.resolve()
    await Promise.resolve()
    expect([stale, current]).toEqual([
      [],
      [
        [0, 'x'],
        [1, 'y'],
        [2, 'z'],
      ],
    ])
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

  it('formats every log argument', () => {
    const cycle: { self?: unknown } = {}
    cycle.self = cycle
    const harness = createNodeHarness((node) =>
      node.log('a', 1, { b: [2] }, new TypeError('bad'), undefined, 5n, cycle),
    )
    expect(harness.logs).toEqual([
      'a 1 {"b":[2]} TypeError: bad undefined (unprintable value) (unprintable value)',
    ])
  })
})
