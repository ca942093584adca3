import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'
import {
  acceptUnlessBlocked,
  broadcast,
  createProgram,
  heal,
  type NodeState,
  oneBlocksOne,
  type ProgramOverrides,
  partition,
  sendUnlessBlocked,
  simulate,
  status,
  twoGroups,
} from './fixtures.ts'

const findEvidence = createEvidenceFinder(grader)

const fourNodes = { nodes: ['n1', 'n2', 'n3', 'n4'] }
const changingLists = [
  partition(1000, 'n1', 'n3', 'n2'),
  status(1500, 'n1'),
  partition(2000, 'n1', 'n4'),
  status(2500, 'n1'),
  partition(3000, 'n1'),
  status(3500, 'n1'),
]
const isolatedNode = [
  partition(1000, 'n1', 'n2', 'n3', 'n4'),
  broadcast(1500, 'n2', 4711),
  heal(3000.5, 'n1'),
]

const bufferUntilHeal = (): ProgramOverrides => {
  const buffers = new Map<NodeState, Value[]>()
  return {
    accepts(state, message) {
      const isAccepted = acceptUnlessBlocked(state, message)
      if (!isAccepted) buffers.set(state, [...(buffers.get(state) ?? []), ...message.body.messages])
      return isAccepted
    },
    onHeal(state) {
      for (const message of buffers.get(state) ?? []) state.seen.add(message)
    },
  }
}

/** Forwards each value once, with no anti-entropy. */
const sendsOnce = (node: Node) => {
  createProgram({ skipsGossip: () => true })(node)
  const seen = new Set<Value>()
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    for (const peer of node.peers) node.send(peer, { type: 'value', message })
    return { type: 'broadcast_ok' }
  })
  node.on('value', ({ message }) => void seen.add(message))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

/** Asks each blocked peer to block it in return. */
const mutual = createProgram({
  onPartition(state, blocked) {
    state.blocked = new Set(blocked)
    for (const peer of blocked) state.node.send(peer, { type: 'me_too' })
  },
  setup(state) {
    state.node.on('me_too', (_body, { src }) => void state.blocked.add(src))
  },
})

/** A run that exhibits each mistake. */
const runs: { [slug: string]: () => Run } = {
  'tells-the-others': () => simulate(mutual, [partition(1000, 'n1', 'n2'), status(1500, 'n2')], fourNodes),
  'blocks-clients': () =>
    simulate(
      createProgram({
        accepts: (state, message) =>
          acceptUnlessBlocked(state, message) &&
          (state.blocked.size === 0 || state.node.peers.includes(message.src)),
      }),
      [status(500, 'n1'), partition(1000, 'n1', 'n2'), status(1500, 'n1')],
      fourNodes,
    ),
  'adds-instead-of-replaces': () =>
    simulate(
      createProgram({
        onPartition: (state, blocked) => {
          for (const peer of blocked) state.blocked.add(peer)
        },
      }),
      changingLists.slice(0, 4),
      fourNodes,
    ),
  'empty-list-ignored': () =>
    simulate(
      createProgram({
        onPartition: (state, blocked) => {
          if (blocked.length > 0) state.blocked = new Set(blocked)
        },
      }),
      changingLists,
      fourNodes,
    ),
  'drop-count-reset-by-heal': () =>
    simulate(
      createProgram({
        onHeal: (state) => {
          state.dropped = 0
        },
      }),
      oneBlocksOne,
      fourNodes,
    ),
  'blocks-outgoing-only': () => simulate(createProgram({ accepts: () => true }), isolatedNode, fourNodes),
  'blocks-incoming-only': () =>
    simulate(
      createProgram({ send: ({ node }, peer, body) => node.send(peer, body) }),
      isolatedNode,
      fourNodes,
    ),
  'blocks-nothing': () =>
    simulate(
      createProgram({ accepts: () => true, send: ({ node }, peer, body) => node.send(peer, body) }),
      isolatedNode,
      fourNodes,
    ),
  'kept-for-later': () => simulate(createProgram(bufferUntilHeal()), isolatedNode, fourNodes),
  'counts-sends-twice': () =>
    simulate(
      createProgram({
        send(state, peer, body) {
          if (state.blocked.has(peer)) state.dropped++
          sendUnlessBlocked(state, peer, body)
        },
      }),
      oneBlocksOne,
      fourNodes,
    ),
  'counts-sends-only': () =>
    simulate(
      createProgram({
        accepts: ({ blocked, node }, { src }) => !blocked.has(src) || !node.peers.includes(src),
      }),
      [
        ...oneBlocksOne,
        // This interval falls between gossip rounds, so it contains only n2's incoming message.
        status(1500.1, 'n1'),
        status(1511, 'n1'),
      ],
      fourNodes,
    ),
  'idle-in-partition': () =>
    simulate(createProgram({ skipsGossip: ({ blocked }) => blocked.size > 0 }), twoGroups),
  'no-merge-after-heal': () =>
    simulate(sendsOnce, [partition(1000, 'n1', 'n2'), broadcast(1500, 'n2', 4711), heal(3000, 'n1')]),
}

describe.each(grader.mistakes.map(({ slug }) => slug))('%s', (slug) => {
  it.each(Object.keys(runs))('is detected only in its own run: %s', (other) => {
    const evidence = findEvidence(slug, (runs[other] as () => Run)())
    expect(evidence !== undefined).toBe(slug === other)
  })

  it.each([oneBlocksOne, twoGroups, changingLists, isolatedNode])(
    "isn't detected in a correct program",
    (...operations) => {
      const run = simulate(createProgram(), operations, fourNodes)
      expect(findEvidence(slug, run)).toBeUndefined()
    },
  )
})

describe('a program that resends old values once, on heal', () => {
  it("isn't diagnosed as no-merge-after-heal", () => {
    const resendsOnHeal = (node: Node) => {
      sendsOnce(node)
      const known: Value[] = []
      node.on('value', ({ message }) => void known.push(message))
      node.on('heal', () => {
        for (const message of [...known, 1001]) node.send('n2', { type: 'value', message })
        return { type: 'heal_ok' }
      })
    }
    const operations = [broadcast(900, 'n1', 1001), partition(1000, 'n1', 'n2'), broadcast(1500, 'n2', 4711)]
    expect(
      findEvidence('no-merge-after-heal', simulate(sendsOnce, [...operations, heal(3000, 'n1')])),
    ).toBeDefined()
    expect(
      findEvidence('no-merge-after-heal', simulate(resendsOnHeal, [...operations, heal(3000, 'n1')])),
    ).toBeUndefined()
  })
})
