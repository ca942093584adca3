import { describe, expect, it } from 'vitest'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { PlannedOperation } from '../../../lib/simulator/trace/plan.ts'
import { eventsOfKind, request, simulateProgram } from '../../support/run.ts'

function server(node: Node): void {
  node.on('quick', () => ({ type: 'quick_ok' }))
  node.on('slow', (_, message) => {
    node.after(300, () => node.reply(message, { type: 'slow_ok' }))
  })
  node.on('never', () => {})
}

function getTimings(operations: PlannedOperation[]) {
  return simulateProgram(server, { operations, until: 20_000 }).index.operations.map(
    ({ request: { type }, invokedAt, reply, timedOutAt }) => ({
      type,
      invokedAt,
      repliedAt: reply?.at,
      timedOutAt,
    }),
  )
}

describe('a client', () => {
  it('makes a request when it is due', () => {
    expect(getTimings([request(250, 'n1', 'quick')])).toMatchObject([{ invokedAt: 250, repliedAt: 250 }])
  })

  it.each([
    [1, 201],
    [3, 401],
    [9, 650],
  ])('sends an early request once, after %i sends or when it is due', (afterSends, sentAt) => {
    function gossiper(node: Node) {
      server(node)
      node.every(100, () => {
        for (const peer of node.peers) node.send(peer, { type: 'never' })
      })
    }
    const operations = [{ ...request(650, 'n1', 'quick'), early: { since: 150, afterSends } }]
    const { index } = simulateProgram(gossiper, { nodes: ['n1', 'n2', 'n3'], operations, until: 2000 })
    expect(index.operations.map(({ invokedAt }) => invokedAt)).toEqual([sentAt])
  })

  it('waits for a reply before sending its next request', () => {
    expect(getTimings([request(0, 'n1', 'slow'), request(100, 'n1', 'quick')])).toMatchObject([
      { invokedAt: 0, repliedAt: 300 },
      { invokedAt: 300, repliedAt: 300 },
    ])
  })

  it('copies fields from its last reply, skipping missing ones', () => {
    const main = (node: Node) => {
      node.on('login', () => ({ type: 'login_ok', token: [4711] }))
      node.on('query', () => ({ type: 'query_ok' }))
    }
    const query = { ...request(0, 'n2', 'query'), copies: { auth: 'token', other: 'missing' } }
    const { index } = simulateProgram(main, { operations: [request(0, 'n1', 'login'), query] })
    expect(index.operations[1]?.request).toEqual({ type: 'query', auth: [4711], msg_id: 2 })
  })

  it('does not wait for other clients', () => {
    expect(getTimings([request(0, 'n1', 'slow', 'c1'), request(100, 'n1', 'quick', 'c2')])).toMatchObject([
      { repliedAt: 300 },
      { invokedAt: 100, repliedAt: 100 },
    ])
  })

  it('times out after 5 s and sends its next request', () => {
    expect(getTimings([request(0, 'n1', 'never'), request(100, 'n1', 'quick')])).toMatchObject([
      { repliedAt: undefined, timedOutAt: 5000 },
      { invokedAt: 5000, repliedAt: 5000, timedOutAt: undefined },
    ])
  })

  it('restarts the timeout for each request', () => {
    expect(getTimings([request(0, 'n1', 'slow'), request(0, 'n1', 'never')])).toMatchObject([
      { repliedAt: 300 },
      { invokedAt: 300, timedOutAt: 5300 },
    ])
  })

  it('honors a custom timeout and matches the late reply to neither request', () => {
    const withTimeout = { ...request(0, 'n1', 'slow'), timeoutMs: 200 }
    expect(getTimings([withTimeout, request(0, 'n1', 'never')])).toMatchObject([
      { repliedAt: undefined, timedOutAt: 200 },
      { invokedAt: 200, repliedAt: undefined, timedOutAt: 5200 },
    ])
  })

  it('ignores a reply from the wrong node', () => {
    const main = (node: Node) => {
      server(node)
      if (node.id === 'n2') node.after(50, () => node.send('c1', { type: 'never_ok', in_reply_to: 1 }))
    }
    const run = simulateProgram(main, { operations: [request(0, 'n1', 'never')] })
    expect(run.index.operations).toMatchObject([{ reply: undefined, timedOutAt: 5000 }])
  })

  it('has its own msg_id sequence, starting at 1', () => {
    const run = simulateProgram(server, {
      operations: [request(0, 'n1', 'quick'), request(10, 'n1', 'quick'), request(20, 'n2', 'quick', 'c2')],
    })
    expect(run.index.operations.map(({ client, request: { msg_id } }) => [client, msg_id])).toEqual([
      ['c1', 1],
      ['c1', 2],
      ['c2', 1],
    ])
  })

  it('times out if the node does not exist', () => {
    const run = simulateProgram(server, { operations: [request(0, 'n7', 'quick')] })
    expect(eventsOfKind(run, 'drop')).toMatchObject([{ dest: 'n7', reason: 'no-such-node' }])
    expect(eventsOfKind(run, 'timeout')).toMatchObject([{ at: 5000, src: 'c1', dest: 'n7' }])
  })
})

describe('the topology', () => {
  const topology = { n1: ['n2'], n2: ['n1'] }
  it('is delivered before any client request', () => {
    const run = simulateProgram(server, { topology, operations: [request(0, 'n1', 'quick')] })
    expect(eventsOfKind(run, 'deliver').map(({ src, dest }) => `${src}>${dest}`)).toEqual([
      'c0>n1',
      'c0>n2',
      'c1>n1',
      'n1>c0',
      'n2>c0',
      'n1>c1',
    ])
  })

  it('is not sent if the plan has none', () => {
    expect(simulateProgram(server).index.sent).toEqual([])
  })
})
