import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { containsValue, indexTrace, isForward } from '../../../lib/simulator/trace/trace-index.ts'
import { noteSender, sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../support/run.ts'

describe('indexed operations', () => {
  it('pair requests with replies, in invocation order', () => {
    const { index } = simulateProgram(storeOnlyProgram, {
      operations: [read(200, 'n2', 'c2'), broadcast(100, 'n1', 42, 'c1')],
    })
    expect(index.operations).toMatchObject([
      { client: 'c1', node: 'n1', invokedAt: 100, reply: { at: 100, body: { type: 'broadcast_ok' } } },
      { client: 'c2', node: 'n2', invokedAt: 200, reply: { at: 200, body: { type: 'read_ok' } } },
    ])
  })

  it('include the harness’s topology requests', () => {
    const { index } = simulateProgram(storeOnlyProgram, {
      topology: { n1: [] },
      operations: [read(100, 'n1')],
    })
    expect(index.operations.map(({ client, reply }) => [client, reply?.body.type])).toEqual([
      ['c0', 'topology_ok'],
      ['c2', 'read_ok'],
    ])
  })

  it('record a timeout if no reply arrives', () => {
    const { index } = simulateProgram(() => {}, {
      operations: [{ ...request(100, 'n9', 'go'), timeoutMs: 50 }],
    })
    expect(index.operations[0]).toMatchObject({ reply: undefined, timedOutAt: 150 })
  })

  it('take the first of several replies', () => {
    const main = (node: Node) => {
      node.on('go', (_, message) => {
        node.reply(message, { type: 'first' })
        node.send('c1', { type: 'second', in_reply_to: 1 })
      })
    }
    const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')] })
    expect(index.operations[0]?.reply?.body.type).toBe('first')
  })

  it('ignore unsolicited messages to a client', () => {
    const { index } = simulateProgram((node) => node.send('c1', { type: 'hello' }), {
      operations: [read(100, 'n1', 'c1')],
    })
    expect(index.operations[0]?.reply?.body.type).toBe('error')
  })

  it('determine lastInvokedAt', () => {
    expect(
      simulateProgram(storeOnlyProgram, { operations: [read(300, 'n1'), read(700, 'n2', 'c3')] }).index
        .lastInvokedAt,
    ).toBe(700)
  })
})

describe('indexed messages', () => {
  it('separate node-to-node traffic from client traffic', () => {
    const { index } = simulateProgram(sendOnceProgram, { operations: [broadcast(100, 'n1', 42)] })
    expect(index.serverMessages.map(({ event: { src, dest } }) => `${src}>${dest}`)).toEqual(['n1>n2'])
    expect(index.sent).toHaveLength(3)
  })

  it('list every delivery', () => {
    const { index } = simulateProgram(noteSender, { operations: [request(100, 'n1', 'go')], duplicate: 1 })
    expect(index.serverMessages[0]?.deliveries.map(({ at }) => at)).toEqual([110, 110])
  })

  it('list their drops', () => {
    const { index } = simulateProgram(noteSender, { operations: [request(100, 'n1', 'go')], loss: 1 })
    expect(index.serverMessages[0]).toMatchObject({ deliveries: [], drops: [{ reason: 'loss' }] })
  })

  it('have a delivery and a drop when node.filter rejects them', () => {
    const main = (node: Node) => {
      noteSender(node)
      node.filter(({ src }) => src !== 'n1')
    }
    const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')] })
    expect(index.serverMessages[0]).toMatchObject({
      deliveries: [{ at: 110 }],
      drops: [{ reason: 'filter' }],
    })
  })

  it('have a delivery and a drop when the program has no handler for their type', () => {
    const main = (node: Node) => node.on('go', () => node.send('n2', { type: 'unknown' }))
    const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')] })
    expect(index.serverMessages[0]).toMatchObject({
      deliveries: [{ at: 110 }],
      drops: [{ reason: 'unhandled' }],
    })
  })

  it('have no delivery or drop while in flight', () => {
    const { index } = simulateProgram(noteSender, { operations: [request(100, 'n1', 'go')], until: 105 })
    expect(index.serverMessages[0]).toMatchObject({ deliveries: [], drops: [] })
  })

  it('are forwards unless they are replies', () => {
    const main = (node: Node) => {
      node.on('go', () => void node.rpc('n2', { type: 'ping' }).catch(() => {}))
      node.on('ping', () => ({ type: 'ping_ok' }))
    }
    const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')] })
    expect(index.serverMessages.map((sent) => [sent.event.body.type, isForward(sent)])).toEqual([
      ['ping', true],
      ['ping_ok', false],
    ])
  })

  it('are forwards if in_reply_to matches no request', () => {
    const main = (node: Node) => {
      node.on('go', () => node.send('n2', { type: 'note', in_reply_to: 7 }))
    }
    const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')] })
    expect(index.serverMessages.map(isForward)).toEqual([true])
  })

  it('count as replies at most once per delivery of the request', () => {
    const main = (node: Node) => {
      node.on('go', () => void node.rpc('n2', { type: 'ping' }).catch(() => {}))
      node.on('ping', ({ msg_id }, { src }) => {
        for (let copy = 0; copy < 2; copy++) node.send(src, { type: 'ping_ok', in_reply_to: msg_id })
      })
    }
    const countReplies = (duplicate: number) => {
      const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')], duplicate })
      return index.serverMessages.filter((sent) => !isForward(sent)).length
    }
    expect([countReplies(0), countReplies(1)]).toEqual([1, 2])
  })
})

describe('indexed replica state', () => {
  it('records when each node learned a value, and its final holders', () => {
    const { index } = simulateProgram(sendOnceProgram, {
      operations: [broadcast(100, 'n1', 1), broadcast(200, 'n2', '1')],
    })
    const table = [...index.replicaState].map(([key, { learned, holders }]) => [
      key,
      [...learned].map(([node, { at }]) => `${node} at ${at}`),
      [...holders].sort(),
    ])
    expect(table).toEqual([
      ['1', ['n1 at 100', 'n2 at 110'], ['n1', 'n2']],
      ['"1"', ['n2 at 200', 'n1 at 210'], ['n1', 'n2']],
    ])
  })

  it('removes a holder that forgets the value', () => {
    const main = (node: Node) => {
      const values = [7]
      node.after(50, () => void values.pop())
      node.on('read', () => ({ type: 'read_ok', messages: values }))
    }
    const replicas = simulateProgram(main, { nodes: ['n1'] }).index.replicaState.get('7')
    expect([replicas?.learned.has('n1'), replicas?.holders.size]).toEqual([true, 0])
  })

  it('removes a crashed holder until it relearns the value', () => {
    const crash = { kind: 'crash', node: 'n1', at: 200, restartAt: 300 } as const
    const getHolders = (operations: Parameters<typeof broadcast>[]) => {
      const plan = {
        nodes: ['n1'],
        faults: [crash],
        operations: operations.map((args) => broadcast(...args)),
      }
      return [...(simulateProgram(storeOnlyProgram, plan).index.replicaState.get('42')?.holders ?? [])]
    }
    expect(getHolders([[100, 'n1', 42]])).toEqual([])
    expect(
      getHolders([
        [100, 'n1', 42],
        [400, 'n1', 42, 'c2'],
      ]),
    ).toEqual(['n1'])
  })

  it('tracks which nodes are up at the end', () => {
    const faults = [
      { kind: 'crash', node: 'n1', at: 100 },
      { kind: 'crash', node: 'n2', at: 100, restartAt: 200 },
    ] as const
    expect(
      [
        ...simulateProgram(storeOnlyProgram, { nodes: ['n1', 'n2', 'n3'], faults: [...faults] }).index
          .liveNodes,
      ].sort(),
    ).toEqual(['n2', 'n3'])
  })
})

it('the index is unchanged after a JSON round trip of the trace', () => {
  const { trace, index } = simulateProgram(sendOnceProgram, {
    operations: [broadcast(100, 'n1', '__proto__')],
    loss: 0.5,
  })
  expect(indexTrace(JSON.parse(JSON.stringify(trace)))).toEqual(index)
})

describe('containsValue', () => {
  it.each<[string, object]>([
    ['as a field', { message: 42 }],
    ['in an array', { messages: [1, 42] }],
    ['in a nested object', { batch: [{ entry: { value: [[42]] } }] }],
  ])('finds a value %s', (_, fields) => {
    expect(containsValue({ type: 'x', ...fields }, 42)).toBe(true)
  })

  it.each<[string, object]>([
    ['a numeric string', { message: '42' }],
    ['a substring', { text: 'it is 42' }],
    ['a field name', { 42: true }],
    ['msg_id', { msg_id: 42 }],
    ['in_reply_to', { in_reply_to: 42 }],
    ['null', { message: null }],
  ])('ignores %s', (_, fields) => {
    expect(containsValue({ type: 'x', ...fields }, 42)).toBe(false)
  })

  it('ignores the message type', () => {
    expect(containsValue({ type: 'broadcast' }, 'broadcast')).toBe(false)
  })
})
