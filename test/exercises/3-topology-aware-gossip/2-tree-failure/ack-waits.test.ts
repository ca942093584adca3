import { describe, expect, it } from 'vitest'
import {
  getTreeTraffic,
  isTimedOut,
} from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/ack-waits.ts'
import { findValueMessages } from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/value-messages.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import acksPrematurely from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/mistakes/trusts-the-ack.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { crash, simulateTree } from './fixtures.ts'

describe('getTreeTraffic', () => {
  const run = simulateTree(acksPrematurely, [[1100, 'n1', 4242]], [crash('n2', 1050)])
  const { waits, direct } = getTreeTraffic(run)

  it('pairs the first send to each neighbor with its ack', () => {
    expect(
      waits.map(({ node, neighbor, send, timeoutAt, ack }) => [node, neighbor, send.at, timeoutAt, ack?.at]),
    ).toEqual([
      ['n1', 'n2', 1100, 1600, undefined],
      ['n1', 'n3', 1100, 1600, 1120],
      ['n3', 'n6', 1110, 1610, 1130],
      ['n3', 'n7', 1110, 1610, 1130],
    ])
  })

  it('times out an unacked send after 500 ms', () => {
    const [unacked, acked] = waits
    if (unacked === undefined || acked === undefined) throw new Error('Expected at least two tree sends')
    expect([isTimedOut(unacked, 1599), isTimedOut(unacked, 1600), isTimedOut(acked, 9000)]).toEqual([
      false,
      true,
      false,
    ])
  })

  it('classifies all other sends as direct, including a resend to the crashed neighbor', () => {
    expect(direct.map(({ sent: { event } }) => [event.at, event.src, event.dest])).toEqual([
      [1603, 'n1', 'n2'],
      [1603, 'n1', 'n4'],
      [1603, 'n1', 'n5'],
    ])
  })
})

/** A two-node tree in which n1 calls `forward` for each new value. */
const createProgram = (forward: (node: Node, message: number) => void) => (node: Node) => {
  const seen = installBroadcastHandlers(node, (message) => {
    if (node.id === 'n1') forward(node, message as number)
  })
  const store = ({ message }: { message: number }) => {
    seen.add(message)
  }
  node.on('note_ack', store)
  node.on('tree_info', () => ({
    type: 'tree_info_ok',
    neighbors: node.peers.slice(0, 1),
    message_count: 0,
  }))
  node.on('check_acks', () => ({ type: 'check_acks_ok' }))
  node.on('failure_stats', () => ({ type: 'failure_stats_ok' }))
}

const simulate = (forward: (node: Node, message: number) => void) =>
  simulateTree(createProgram(forward), [[1100, 'n1', 4242]], [], { size: 2, until: 2000 })

describe('findValueMessages', () => {
  it('finds values in fields and arrays', () => {
    const run = simulate((node, message) => {
      node.send('n2', { type: 'broadcast', message })
      node.send('n2', { type: 'batch', messages: [1, message] })
      node.send('n2', { type: 'heartbeat', sequence: 7 })
    })
    expect(findValueMessages(run).map(({ sent }) => sent.event.body.type)).toEqual(['broadcast', 'batch'])
  })

  it('ignores types that end in _ack', () => {
    const run = simulate((node, message) => {
      node.send('n2', { type: 'broadcast', message })
      node.send('n2', { type: 'note_ack', message })
    })
    expect(findValueMessages(run).map(({ sent }) => sent.event.body.type)).toEqual(['broadcast'])
  })

  it('includes an _ack type if a node learned a value from it', () => {
    const run = simulate((node, message) => {
      node.send('n2', { type: 'note_ack', message })
      node.send('n2', { type: 'note_ack', message })
    })
    expect(findValueMessages(run)).toHaveLength(2)
  })

  it('treats a resend within 500 ms as a retry, without starting a new wait', () => {
    const run = simulate((node, message) => {
      node.send('n2', { type: 'broadcast', message })
      for (const ms of [200, 700]) node.after(ms, () => node.send('n2', { type: 'broadcast', message }))
    })
    const { waits, direct, retries } = getTreeTraffic(run)
    expect(waits.map(({ send }) => send.at)).toEqual([1100])
    expect(direct.map((delivery) => [delivery.sent.event.at, retries.has(delivery)])).toEqual([
      [1300, true],
      [1800, false],
    ])
  })
})
