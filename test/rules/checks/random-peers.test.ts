import { expect, it } from 'vitest'
import { nodeIds, toShuffled } from '../../../lib/authoring/entry-points/scenarios.ts'
import { applyRule } from '../../../lib/rules/checks/finding.ts'
import { checkRandomPeers } from '../../../lib/rules/checks/rounds/random-peers.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import { createPlan, runPlan } from '../../support/run.ts'

/** Given a node, returns the targets of its nth round. */
type Strategy = (node: Node) => (round: number) => (string | undefined)[]

const at = (list: readonly string[], index: number) => list[index % list.length]
const walk =
  (list: readonly string[], start: number, stride = 1) =>
  (round: number) =>
    [0, 1].map((pick) => at(list, start + stride * (2 * round + pick)))
const position = (node: Node) => node.nodeIds.indexOf(node.id)
const draw = (node: Node) => Math.floor(node.random() * node.peers.length)

const strategies: [name: string, reason: string | undefined, Strategy][] = [
  ['one random peer', undefined, (node) => () => [node.peers[draw(node)]]],
  [
    'two neighbors in the list, from a random place',
    undefined,
    (node) => () => walk(node.peers, draw(node))(0),
  ],
  [
    'its successor and a random peer',
    undefined,
    (node) => () => [at(node.peers, position(node)), node.peers[draw(node)]],
  ],
  ['a shuffled rotation', undefined, (node) => walk(toShuffled(node.random, node.peers), 0)],
  [
    'a generator seeded by its ID',
    undefined,
    (node) => walk(toShuffled(createRng(1, node.id), node.peers), 0),
  ],
  ['a biased shuffle', undefined, (node) => () => [node.peers.toSorted(() => node.random() - 0.5)[0]]],
  ['round robin', 'round-robin', (node) => walk(node.peers, 0)],
  ['round robin from a random place', 'round-robin', (node) => walk(node.peers, draw(node))],
  ['round robin with a stride', 'round-robin', (node) => walk(node.peers, position(node), 7)],
  [
    'a fixed random pair',
    'same-peers',
    (node) => {
      const pair = walk(node.peers, draw(node))(0)
      return () => pair
    },
  ],
  [
    'doubling distances',
    'lockstep',
    (node) => (round) => [at(node.nodeIds, position(node) + 2 ** (round % 5))],
  ],
  ['one shuffle for all nodes', 'lockstep', (node) => walk(toShuffled(createRng(1, 'all'), node.nodeIds), 0)],
]

it.each(strategies)('picking %s gives %s', (_, reason, strategy) => {
  const main = (node: Node) => {
    const pick = strategy(node)
    let round = 0
    node.on('gossip', () => {})
    node.every(200, () => {
      for (const peer of pick(round++)) if (peer && peer !== node.id) node.send(peer, { type: 'gossip' })
    })
  }
  for (const size of [25, 100]) {
    const finding = applyRule(
      checkRandomPeers,
      runPlan(main, createPlan({ nodes: nodeIds(size), until: 3000 })),
    )
    expect(finding).toMatchObject(reason ? { reason } : { kind: 'holds' })
  }
})
