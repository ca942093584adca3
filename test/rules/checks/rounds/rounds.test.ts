import { describe, expect, it } from 'vitest'
import { findGossipRounds } from '../../../../lib/rules/checks/rounds/rounds.ts'
import { fullMeshTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** At 500 ms, n1 gossips to each node in `to` from a single timer callback. */
const gossipTo = (to: string[]) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.on('gossip', ({ messages = [] }) => {
    for (const message of messages) seen.add(message)
  })
  if (node.id !== 'n1') return
  node.after(500, () => {
    for (const dest of to) {
      node.send(dest, { type: 'gossip', messages: [...seen] })
    }
  })
}

const basePlan = { topology: fullMeshTopology(5), operations: [broadcast(100, 'n1', 42)], until: 2000 }
const getRoundPeers = (main: (node: Node) => void) =>
  findGossipRounds(simulateProgram(main, basePlan)).map(({ peers }) => peers)

describe('findGossipRounds', () => {
  it('groups the messages sent by one handler', () => {
    expect(getRoundPeers(gossipTo(['n2', 'n3', 'n2']))).toEqual([['n2', 'n3']])
  })

  it('separates two timers that fire at the same time', () => {
    const main = (node: Node) => {
      gossipTo(['n2', 'n3'])(node)
      gossipTo(['n3', 'n4'])(node)
    }
    expect(getRoundPeers(main)).toEqual([
      ['n2', 'n3'],
      ['n3', 'n4'],
    ])
  })

  it('ignores messages sent only back to the sender', () => {
    const main = (node: Node) => {
      gossipTo(['n2', 'n3'])(node)
      node.on('gossip', (_body, { src }) => node.send(src, { type: 'ack' }))
    }
    expect(getRoundPeers(main)).toEqual([['n2', 'n3']])
  })

  it('ignores replies', () => {
    const main = (node: Node) => {
      node.on('ping', () => ({ type: 'ping_ok' }))
      if (node.id === 'n1') void node.rpc('n2', { type: 'ping' })
    }
    expect(getRoundPeers(main)).toEqual([['n2']])
  })
})
