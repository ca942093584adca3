import { groupBy, maxBy, pairwise, sum } from '../../../common/collections.ts'
import { format } from '../../../common/format.ts'
import { fail, skip } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { findGossipRounds, type GossipRound } from './rounds.ts'

/** With 24 or more peers, random picks repeat one step in half of this many rounds with probability below 10⁻¹⁰. */
const minRounds = 30
/** Random picks give about 0.6 distinct choices per node if each picks one peer, and more with a larger fanout. */
const minDistinctShare = 0.25

const advice = 'Pick at random in each round, or rotate through a list that each node has shuffled.'

/**
 * Rejects rounds whose targets follow from the order of the node list. Use it on a full mesh of at least 25 nodes. It
 * doesn't test for a uniform distribution, so a shuffled rotation passes, and so does a generator with a fixed seed per node.
 */
export function checkRandomPeers(run: Run) {
  const timed = findGossipRounds(run).filter(({ sends }) => run.triggerOf(sends[0]).kind === 'timer')
  const roundsByNode = [...groupBy(timed, ({ node }) => node).values()]
  const transitions = roundsByNode.flatMap((rounds) => pairwise(rounds))
  if (transitions.length < minRounds) return [skip('the nodes ran too few rounds')]
  return [findRotation(run, transitions), findLockstep(run, roundsByNode)]
}

/** Most rounds are the node's previous round, moved the same number of places along its list of peers. */
function findRotation(run: Run, transitions: [GossipRound, GossipRound][]) {
  const size = run.nodes.length - 1
  const toPositions = (round: GossipRound) => listOffsets(run, round).map((offset) => offset - 1)
  const moves = transitions.flatMap((rounds) => {
    const [before, after] = rounds.map(toPositions) as [number[], number[]]
    const [first = 0] = before
    const distances = before.length === after.length ? after.map((to) => (to - first + size) % size) : []
    return distances
      .filter((distance) => before.every((from) => after.includes((from + distance) % size)))
      .map((distance) => ({ distance, rounds }))
  })
  const [distance, matches] = maxBy(
    groupBy(moves, ({ distance }) => distance),
    ([, { length }]) => length,
  ) ?? [0, []]
  if (matches.length <= transitions.length / 2) return undefined
  const places = Math.min(distance, size - distance)
  const pattern =
    distance === 0
      ? 'picked the same peers as in its previous round'
      : `moved ${format.count(places, 'place')} along its list of peers`
  const example = matches.slice(0, 2).flatMap(({ rounds }) => rounds)
  const matchingRounds = `${format.number(matches.length)} of ${format.count(transitions.length, 'round')}`
  return fail({
    reason: distance === 0 ? 'same-peers' : 'round-robin',
    message: `The choice of peers isn't random: in ${matchingRounds}, the node ${pattern}. ${advice}`,
    steps: [...new Set(example)].map(describeRound).map(step.decisive),
  })
}

/** In their nth round, the nodes make only a few distinct choices, by ID or relative to their own position. */
function findLockstep(run: Run, roundsByNode: GossipRound[][]) {
  const longest = Math.max(...roundsByNode.map(({ length }) => length))
  const cohorts = Array.from({ length: longest }, (_, nth) =>
    roundsByNode.flatMap((rounds) => rounds[nth] ?? []),
  ).filter(({ length }) => length > run.nodes.length / 2)
  const patterns = [
    { text: 'the same peers', getKey: ({ peers }: GossipRound) => peers.toSorted().join() },
    {
      text: 'peers at the same distances from themselves in the list of nodes',
      getKey: (round: GossipRound) => listOffsets(run, round).sort().join(),
    },
  ]
  for (const { text, getKey } of patterns) {
    const choices = cohorts.map((rounds) => [...groupBy(rounds, getKey).values()])
    if (sum(choices.map(({ length }) => length)) >= minDistinctShare * cohorts.flat().length) continue
    const alike = maxBy(choices.flat(), ({ length }) => length) ?? []
    return fail({
      reason: 'lockstep',
      message:
        "The choice of peers isn't random: the nodes pick alike. " +
        `In one round, ${alike.length} of ${run.nodes.length} nodes picked ${text}. ${advice}`,
      steps: alike.slice(0, 3).map(describeRound),
    })
  }
  return undefined
}

/** How far each target is after the sender in the list of nodes, wrapping around. */
function listOffsets({ nodes }: Run, { node, peers }: GossipRound): number[] {
  return peers.map((peer) => (nodes.indexOf(peer) - nodes.indexOf(node) + nodes.length) % nodes.length)
}

const describeRound = ({ node, peers, sends }: GossipRound) =>
  step.event(sends[0].event, `${node} gossiped to ${format.list(peers)}.`)
