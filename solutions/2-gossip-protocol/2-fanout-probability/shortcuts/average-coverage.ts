/** Finds the fanout that reaches 99% of the nodes on average, instead of every node in 99% of trials. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('calc_fanout', ({ nodes, target_prob, rounds }) => {
    const miss = (k: number) => (1 - k / (nodes - 1)) ** rounds
    let k = 1
    while (k < nodes - 1 && miss(k) > 1 - target_prob) k++
    return { type: 'calc_fanout_ok', min_fanout: k, miss_prob: miss(k) }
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

  node.on('find_fanout', ({ nodes, rounds }) => {
    for (let k = 1; ; k++) {
      let reached = 0
      for (let trial = 0; trial < 1000; trial++) reached += gossip(nodes, k, rounds).reached
      if (reached / (1000 * nodes) >= 0.99) return { type: 'find_fanout_ok', min_fanout: k }
    }
  })

  function gossip(nodes: number, fanout: number, rounds: number) {
    const informed = new Set([0])
    let round = 0
    while (informed.size < nodes && round < rounds) {
      round++
      for (const sender of [...informed])
        for (const peer of samplePeers(sender, nodes, fanout)) informed.add(peer)
    }
    return { done: informed.size === nodes, round, reached: informed.size }
  }

  function samplePeers(self: number, nodes: number, fanout: number): number[] {
    const pool = Array.from({ length: nodes }, (_, id) => id).filter((id) => id !== self)
    return Array.from({ length: fanout }, () => {
      const [peer] = pool.splice(Math.floor(node.random() * pool.length), 1)
      return peer as number
    })
  }
}
