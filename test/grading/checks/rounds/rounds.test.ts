import { describe, expect, it } from 'vitest'
import {
  checkDistinctPeers,
  checkFanout,
} from '../../../../exercises/1-naive-broadcast/3-random-gossip/checks/round-peers.ts'
import { findGossipRounds } from '../../../../lib/grading/checks/rounds/rounds.ts'
import { fullMeshTopology, lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** At 500 ms, n1 gossips to each node in `to` from a single timer callback. */
const gossipTo =
  (to: string[], body: (index: number) => object = () => ({})) =>
  (node: Node) => {
    const seen = installBroadcastHandlers(node)
    node.on('gossip', ({ messages = [] }) => {
      for (const message of messages) seen.add(message)
    })
    if (node.id !== 'n1') return
    node.after(500, () => {
      for (const [index, dest] of to.entries()) {
        node.send(dest, { type: 'gossip', messages: [...seen], ...body(index) })
      }
    })
  }

const basePlan = { topology: fullMeshTopology(5), operations: [broadcast(100, 'n1', 42)], until: 2000 }
const getRoundPeers = (main: (node: Node) => void, plan = basePlan) =>
  findGossipRounds(simulateProgram(main, plan)).map(({ peers }) => peers)
const checkFanoutOf = (main: (node: Node) => void, plan = basePlan) =>
  checkFanout(simulateProgram(main, plan), 2, 3)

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

it.each([
  ['accepts one message per peer', gossipTo(['n2', 'n3', 'n4']), { kind: 'holds' }],
  ['rejects the same message sent to a peer twice', gossipTo(['n2', 'n3', 'n2']), { kind: 'fails', at: 500 }],
  ['accepts different messages to one peer', gossipTo(['n2', 'n3', 'n2'], (i) => ({ i })), { kind: 'holds' }],
])('the check for sampling without replacement %s', (_, main, finding) => {
  expect(checkDistinctPeers(simulateProgram(main, basePlan))).toMatchObject(finding)
})

describe('the check for a fanout of 2 or 3', () => {
  it.each([[['n2', 'n3']], [['n2', 'n3', 'n4']]])('accepts %j', (peers) => {
    expect(checkFanoutOf(gossipTo(peers))).toEqual({ kind: 'holds' })
  })

  it.each([
    ['four peers', gossipTo(['n2', 'n3', 'n4', 'n5'])],
    ['one peer if another also needs the value', gossipTo(['n2'])],
    ['an empty message to one peer if another lacks a value', gossipTo(['n2'], () => ({ messages: [] }))],
  ])('rejects %s', (_, main) => {
    expect(checkFanoutOf(main)).toMatchObject({ kind: 'fails', at: 500 })
  })

  it('rejects staggered sends and points to the later one', () => {
    const main = (node: Node) => {
      gossipTo(['n2'])(node)
      if (node.id === 'n1') node.after(560, () => node.send('n3', { type: 'gossip' }))
    }
    expect(expectFailure(checkFanoutOf(main)).steps.at(-1)).toMatchObject({
      at: 560,
      link: { from: 'n1', to: 'n3' },
    })
  })

  it("accepts one peer if it's the only neighbor", () => {
    expect(checkFanoutOf(gossipTo(['n2']), { ...basePlan, topology: lineTopology(3) })).toEqual({
      kind: 'holds',
    })
  })

  it('accepts one peer if all the others have the value', () => {
    const operations = ['n1', 'n3', 'n4', 'n5'].map((node, index) => broadcast(100, node, 42, `c${index}1`))
    expect(checkFanoutOf(gossipTo(['n2']), { ...basePlan, operations })).toEqual({ kind: 'holds' })
  })

  it('accepts one peer if the only other neighbor is the sender', () => {
    const main = (node: Node) => {
      gossipTo(['n2', 'n3'])(node)
      node.on('gossip', () => {
        if (node.id === 'n2') node.send('n3', { type: 'gossip' })
      })
    }
    expect(checkFanoutOf(main, { ...basePlan, topology: fullMeshTopology(3) })).toEqual({ kind: 'holds' })
  })

  it("doesn't count the sender toward the maximum", () => {
    const main = (node: Node) => {
      gossipTo(['n2', 'n3'])(node)
      node.on('gossip', () => {
        if (node.id === 'n2') for (const id of ['n1', 'n3', 'n4', 'n5']) node.send(id, { type: 'relay' })
      })
    }
    expect(checkFanoutOf(main)).toEqual({ kind: 'holds' })
  })
})
