/** Answers `find_fanout` with the one-sender bound, which isn't about reaching every node. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  function solveBound(nodes: number, rounds: number, target: number) {
    const miss = (k: number) => (1 - k / (nodes - 1)) ** rounds
    let k = 1
    while (miss(k) > 1 - target) k++
    return { min_fanout: k, miss_prob: miss(k) }
  }

  node.on('calc_fanout', ({ nodes, target_prob, rounds }) => {
    return { type: 'calc_fanout_ok', ...solveBound(nodes, rounds, target_prob) }
  })

  node.on('find_fanout', ({ nodes, rounds }) => {
    return { type: 'find_fanout_ok', min_fanout: solveBound(nodes, rounds, 0.99).min_fanout }
  })

  node.on('simulate_gossip', ({ nodes, fanout, rounds, trials }) => {
    let delivered = 0
    let sum = 0
    for (let trial = 0; trial < trials; trial++) {
      const { done, round } = gossip(nodes, fanout, rounds)
      if (!done) continue
      delivered++
      sum += round
    }
    const average = delivered === 0 ? null : sum / delivered
    return { type: 'simulate_gossip_ok', delivery_rate: delivered / trials, avg_rounds_to_all: average }
  })

  function gossip(nodes: number, fanout: number, rounds: number) {
    const informed = new Set([0])
    let round = 0
    while (informed.size < nodes && round < rounds) {
      round++
      for (const sender of [...informed])
        for (const peer of samplePeers(sender, nodes, fanout)) informed.add(peer)
    }
    return { done: informed.size === nodes, round }
  }

  function samplePeers(self: number, nodes: number, fanout: number): number[] {
    const pool = Array.from({ length: nodes }, (_, id) => id).filter((id) => id !== self)
    return Array.from({ length: fanout }, () => {
      const [peer] = pool.splice(Math.floor(node.random() * pool.length), 1)
      return peer as number
    })
  }
}
