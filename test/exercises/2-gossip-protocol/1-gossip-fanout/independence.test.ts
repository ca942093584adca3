import { expect, it } from 'vitest'
import {
  selectsIndependently,
  selectsUniformlyForEachSender,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/independence.ts'
import { toShuffled } from '../../../../lib/rules/scenarios/sampling.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import { type PeerSelector, peersExcept, runLoad, selectFirst, selectRandom } from './forwarder.ts'

const replacesSender: PeerSelector = (node, src) => {
  const targets = new Set<string>()
  while (targets.size < 2) {
    const index = Math.floor(node.random() * node.peers.length)
    targets.add(node.peers[(index + Number(node.peers[index] === src)) % node.peers.length] as string)
  }
  return { peers: [...targets] }
}

const isFixedAtOrigin: PeerSelector = (node, src, value) =>
  (src.startsWith('c') ? selectFirst : selectRandom)(2)(node, src, value)

/** Each node has its own generator. */
function selectSeeded(getSeed: (...args: Parameters<PeerSelector>) => string): PeerSelector {
  const rngs = new Map<string, Rng>()
  return (node, src, value) => {
    const rng = rngs.get(node.id) ?? createRng(1, getSeed(node, src, value))
    rngs.set(node.id, rng)
    return {
      peers: toShuffled(rng, node.peers)
        .filter((peer) => peer !== src)
        .slice(0, 2),
    }
  }
}

const reseedsFromClock: PeerSelector = (node, src) => ({
  peers: toShuffled(createRng(Math.floor(node.now() / 50), node.id), peersExcept(node, src)).slice(0, 2),
})

it.each<[string, string | undefined, PeerSelector]>([
  ['uniform sampling', undefined, selectRandom(2)],
  ['a seed for each node', undefined, selectSeeded(({ id }) => id)],
  ['replacing the sender with the next peer', 'biased-by-sender', replacesSender],
  ["fixed peers for a client's values", 'biased-by-sender', isFixedAtOrigin],
  ['one seed for all nodes', 'lockstep', selectSeeded(() => 'shared')],
  ['reseeding from a coarse clock', 'reused-peers', reseedsFromClock],
])('%s gives the reason %s', (_, reason, select) => {
  const run = runLoad(select, 10, 200, 20)
  const [first] = [...selectsUniformlyForEachSender(run), ...selectsIndependently(run)]
  expect(first?.reason).toBe(reason)
})
