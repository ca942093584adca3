import { describe, expect, it } from 'vitest'
import {
  roundsOfSize,
  withoutReplacement,
} from '../../../../exercises/1-naive-broadcast/3-random-gossip/checks/round-peers.ts'
import { findGossipRounds } from '../../../../lib/grading/checks/rounds/rounds.ts'
import { fullMeshTopology, lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** At 500 ms n1 sends these messages, in one go; every node keeps what it is told. */
const sending =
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

const known = { topology: fullMeshTopology(5), operations: [broadcast(100, 'n1', 42)], until: 2000 }
const peersOf = (main: (node: Node) => void, plan = known) =>
  findGossipRounds(simulateProgram(main, plan)).map(({ peers }) => peers)
const sized = (main: (node: Node) => void, plan = known) => roundsOfSize(simulateProgram(main, plan), 2, 3)

describe('a round', () => {
  it('is what a node sends in one step of its program', () => {
    expect(peersOf(sending(['n2', 'n3', 'n2']))).toEqual([['n2', 'n3']])
  })

  it('ends with the step: two timers of the same moment make two', () => {
    const main = (node: Node) => {
      sending(['n2', 'n3'])(node)
      sending(['n3', 'n4'])(node)
    }
    expect(peersOf(main)).toEqual([
      ['n2', 'n3'],
      ['n3', 'n4'],
    ])
  })

  it('is none where a node only reacts to a message', () => {
    const main = (node: Node) => {
      sending(['n2', 'n3'])(node)
      node.on('gossip', (_body, { src }) => node.send(src, { type: 'thanks' }))
    }
    expect(peersOf(main)).toEqual([['n2', 'n3']])
  })

  it('has no answers in it', () => {
    const main = (node: Node) => {
      node.on('ask', () => ({ type: 'ask_ok' }))
      if (node.id === 'n1') void node.rpc('n2', { type: 'ask' })
    }
    expect(peersOf(main)).toEqual([['n2']])
  })
})

describe('a draw without replacement', () => {
  it('sends to each peer once', () => {
    expect(withoutReplacement(simulateProgram(sending(['n2', 'n3', 'n4']), known))).toEqual({ kind: 'holds' })
  })

  it('is none that sends the same to one peer twice', () => {
    expect(
      expectFailure(withoutReplacement(simulateProgram(sending(['n2', 'n3', 'n2']), known))),
    ).toMatchObject({
      at: 500,
      message:
        'At 500 ms n1 sent the same message to n2 twice. The peers of a round are different neighbours, one message each.',
      chain: ['The round went to n2, n3, n2.', 'Its message: {"type":"gossip","messages":[42]}'],
    })
  })

  it('may send two different things to one peer', () => {
    const main = sending(['n2', 'n3', 'n2'], (index) => ({ index }))
    expect(withoutReplacement(simulateProgram(main, known))).toEqual({ kind: 'holds' })
  })
})

describe('two or three different neighbours', () => {
  it.each([[['n2', 'n3']], [['n2', 'n3', 'n4']]])('are %j', (peers) => {
    expect(sized(sending(peers))).toEqual({ kind: 'holds' })
  })

  it('are not four', () => {
    expect(expectFailure(sized(sending(['n2', 'n3', 'n4', 'n5']))).message).toBe(
      'At 500 ms n1 sent to 4 neighbours at once: n2, n3, n4 and n5. A round goes to 2 or 3 different neighbours (to all, if there are fewer).',
    )
  })

  it('are not one, where another lacks what it says', () => {
    expect(expectFailure(sized(sending(['n2']))).message).toBe(
      'At 500 ms n1 sent to n2 alone, though n3, another neighbour, did not know 42 either. A round goes to 2 or 3 different neighbours (to all, if there are fewer), at one instant.',
    )
  })

  it('are not one without values in it, where another lacks anything', () => {
    const main = sending(['n2'], () => ({ messages: [] }))
    expect(sized(main).kind).toBe('fails')
  })

  it('are not shown by messages one after the other, which are named', () => {
    const main = (node: Node) => {
      sending(['n2'])(node)
      if (node.id === 'n1') node.after(560, () => node.send('n3', { type: 'gossip' }))
    }
    expect(expectFailure(sized(main)).chain).toEqual(['n1 sent to n3 at 560 ms.'])
  })

  it('may be one where there is no other', () => {
    expect(sized(sending(['n2']), { ...known, topology: lineTopology(3) })).toEqual({ kind: 'holds' })
  })

  it('may be one where all the others have what it says', () => {
    const everywhere = ['n1', 'n3', 'n4', 'n5'].map((node, index) => broadcast(100, node, 42, `c${index}1`))
    expect(sized(sending(['n2']), { ...known, operations: everywhere })).toEqual({ kind: 'holds' })
  })

  it('may be one besides the one who told it', () => {
    const main = (node: Node) => {
      sending(['n2', 'n3'])(node)
      node.on('gossip', () => {
        if (node.id === 'n2') node.send('n3', { type: 'gossip' })
      })
    }
    expect(sized(main, { ...known, topology: fullMeshTopology(3) })).toEqual({ kind: 'holds' })
  })

  it('may be told to the one who told it on top of three others', () => {
    const main = (node: Node) => {
      sending(['n2', 'n3'])(node)
      node.on('gossip', () => {
        if (node.id === 'n2') for (const id of ['n1', 'n3', 'n4', 'n5']) node.send(id, { type: 'more' })
      })
    }
    expect(sized(main)).toEqual({ kind: 'holds' })
  })
})
