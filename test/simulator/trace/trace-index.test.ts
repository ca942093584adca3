import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { indexTrace, isForward } from '../../../lib/simulator/trace/trace-index.ts'
import { noteSender, sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../support/run.ts'
import { crash } from '../fixtures.ts'

describe('indexed operations', () => {
  it('pair requests with replies, in invocation order', () => {
    const { index } = simulateProgram(storeOnlyProgram, {
      operations: [read(200, 'n2', 'c2'), broadcast(100, 'n1', 42, 'c1')],
    })
    expect(index.operations).toMatchObject([
      { client: 'c1', node: 'n1', invokedAt: 100, reply: { at: 100, body: { type: 'broadcast_ok' } } },
      { client: 'c2', node: 'n2', invokedAt: 200, reply: { at: 200, body: { type: 'read_ok' } } },
    ])
    expect(index.lastInvokedAt).toBe(200)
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
})

describe('indexed messages', () => {
  it('separate node-to-node traffic from client traffic', () => {
    const { index } = simulateProgram(sendOnceProgram, { operations: [broadcast(100, 'n1', 42)] })
    expect(index.serverMessages.map(({ event: { src, dest } }) => `${src}>${dest}`)).toEqual(['n1>n2'])
    expect(index.sent).toHaveLength(3)
  })

  const filteringSender = (node: Node) => {
    noteSender(node)
    node.filter(({ src }) => src !== 'n1')
  }
  const unknownTypeSender = (node: Node) => node.on('go', () => node.send('n2', { type: 'unknown' }))

  it.each<[string, (node: Node) => void, Partial<Plan>, number[], string[]]>([
    ['duplicated', noteSender, { duplicate: 1 }, [110, 110], []],
    ['lost', noteSender, { loss: 1 }, [], ['loss']],
    ['rejected by node.filter', filteringSender, {}, [110], ['filter']],
    ['of a type with no handler', unknownTypeSender, {}, [110], ['unhandled']],
    ['in flight', noteSender, { until: 105 }, [], []],
  ])('list their deliveries and drops when %s', (_, main, plan, deliveryTimes, dropReasons) => {
    const { index } = simulateProgram(main, { operations: [request(100, 'n1', 'go')], ...plan })
    const [sent] = index.serverMessages
    expect(sent?.deliveries.map(({ at }) => at)).toEqual(deliveryTimes)
    expect(sent?.drops.map(({ reason }) => reason)).toEqual(dropReasons)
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
      [1, ['n1 at 100', 'n2 at 110'], ['n1', 'n2']],
      ['1', ['n2 at 200', 'n1 at 210'], ['n1', 'n2']],
    ])
  })

  it('removes a holder that forgets the value', () => {
    const main = (node: Node) => {
      const values = [7]
      node.after(50, () => void values.pop())
      node.on('read', () => ({ type: 'read_ok', messages: values }))
    }
    const replicas = simulateProgram(main, { nodes: ['n1'] }).index.replicaState.get(7)
    expect([replicas?.learned.has('n1'), replicas?.holders.size]).toEqual([true, 0])
  })

  it('removes a crashed holder until it relearns the value', () => {
    const getHolders = (...operations: Plan['operations']) => {
      const plan = { nodes: ['n1'], faults: [crash('n1', 200, 300)], operations }
      return simulateProgram(storeOnlyProgram, plan).index.replicaState.get(42)?.holders
    }
    expect(getHolders(broadcast(100, 'n1', 42))).toEqual(new Set())
    expect(getHolders(broadcast(100, 'n1', 42), broadcast(400, 'n1', 42, 'c2'))).toEqual(new Set(['n1']))
  })

  it('tracks which nodes are up at the end', () => {
    const faults = [crash('n1', 100), crash('n2', 100, 200)]
    const { index } = simulateProgram(storeOnlyProgram, { nodes: ['n1', 'n2', 'n3'], faults })
    expect(index.liveNodes).toEqual(new Set(['n2', 'n3']))
  })
})

it('the index is unchanged after a JSON round trip of the trace', () => {
  const { trace, index } = simulateProgram(sendOnceProgram, {
    operations: [broadcast(100, 'n1', '__proto__')],
    loss: 0.5,
  })
  expect(indexTrace(JSON.parse(JSON.stringify(trace)))).toEqual(index)
})
