import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'
import {
  acceptUnlessBlocked,
  broadcast,
  bugs,
  createProgram,
  heal,
  oneWayBlock,
  type ProgramOverrides,
  partition,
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

/** Forwards each value once, with no anti-entropy. */
const sendsOnce = (node: Node) => {
  createProgram({ skipsGossip: () => true })(node)
  const seen = installBroadcastHandlers(node, (message) => {
    for (const peer of node.peers) node.send(peer, { type: 'value', message })
  })
  node.on('value', ({ message }) => void seen.add(message))
}

/** Asks each blocked peer to block it in return. */
const blocksMutually = createProgram({
  onPartition(state, blocked) {
    state.blocked = new Set(blocked)
    for (const peer of blocked) state.node.send(peer, { type: 'block_me' })
  },
  setup(state) {
    state.node.on('block_me', (_body, { src }) => void state.blocked.add(src))
  },
})

const rejectsClients: ProgramOverrides = {
  accepts: (state, message) =>
    acceptUnlessBlocked(state, message) &&
    (state.blocked.size === 0 || state.node.peers.includes(message.src)),
}
const accumulatesLists: ProgramOverrides = {
  onPartition(state, blocked) {
    for (const peer of blocked) state.blocked.add(peer)
  },
}
const ignoresEmptyList: ProgramOverrides = {
  onPartition(state, blocked) {
    if (blocked.length > 0) state.blocked = new Set(blocked)
  },
}

const simulateBug = (bug: ProgramOverrides, operations = isolatedNode) =>
  simulate(createProgram(bug), operations, fourNodes)

/** A run that exhibits each mistake. */
const runs: { [slug: string]: () => Run } = {
  'tells-the-others': () =>
    simulate(blocksMutually, [partition(1000, 'n1', 'n2'), status(1500, 'n2')], fourNodes),
  'blocks-clients': () =>
    simulateBug(rejectsClients, [status(500, 'n1'), partition(1000, 'n1', 'n2'), status(1500, 'n1')]),
  'adds-instead-of-replaces': () => simulateBug(accumulatesLists, changingLists.slice(0, 4)),
  'empty-list-ignored': () => simulateBug(ignoresEmptyList, changingLists),
  'drop-count-reset-by-heal': () => simulateBug(bugs.resetsCount, oneWayBlock),
  'blocks-outgoing-only': () => simulateBug(bugs.acceptsAll),
  'blocks-incoming-only': () => simulateBug(bugs.sendsToAll),
  'kept-for-later': () => simulateBug(bugs.buffersUntilHeal),
  'counts-sends-twice': () => simulateBug(bugs.countsSendsTwice, oneWayBlock),
  // The extra status interval falls between gossip rounds, so it contains only n2's incoming message.
  'counts-sends-only': () =>
    simulateBug(bugs.countsSendsOnly, [...oneWayBlock, status(1500.1, 'n1'), status(1511, 'n1')]),
  'idle-in-partition': () =>
    simulate(createProgram({ skipsGossip: ({ blocked }) => blocked.size > 0 }), twoGroups),
  'no-merge-after-heal': () =>
    simulate(sendsOnce, [partition(1000, 'n1', 'n2'), broadcast(1500, 'n2', 4711), heal(3000, 'n1')]),
}

it.each(Object.entries(runs))('detects only %s in its run', (slug, simulateRun) => {
  expect(detectMistakes(grader, simulateRun())).toEqual([slug])
})

it('detects no mistakes in a correct program', () => {
  for (const operations of [oneWayBlock, twoGroups, changingLists, isolatedNode])
    expect(detectMistakes(grader, simulateBug({}, operations))).toEqual([])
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
    const detect = (main: ProgramMain) =>
      findEvidence('no-merge-after-heal', simulate(main, [...operations, heal(3000, 'n1')]))
    expect(detect(sendsOnce)).toBeDefined()
    expect(detect(resendsOnHeal)).toBeUndefined()
  })
})

it.each([
  ['empty-list-ignored', 'n4'],
  ['adds-instead-of-replaces', 'n3'],
  ['tells-the-others', 'block_me'],
  ['kept-for-later', '4711'],
])('the evidence for %s cites %s from the run', (slug, detail) => {
  expect(findEvidence(slug, (runs[slug] as () => Run)())?.text).toContain(detail)
})
