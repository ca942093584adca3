/** Bug: simulates forward-once gossip: only newly informed nodes send, instead of all informed nodes. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('calc_fanout', ({ nodes, target_prob, rounds }) => {
    const miss = (k: number) => (1 - k / (nodes - 1)) ** rounds
    let k = 1
    while (miss(k) > 1 - target_prob) k++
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
      let failures = 0
      for (let trial = 0; trial < 1000 && failures <= 10; trial++)
        if (!gossip(nodes, k, rounds).done) failures++
      if (failures <= 10) return { type: 'find_fanout_ok', min_fanout: k }
    }
  })

  function gossip(nodes: number, fanout: number, rounds: number) {
    const informed = new Set([0])
    let senders = [0]
    let round = 0
    while (informed.size < nodes && round < rounds) {
      round++
      const newlyInformed: number[] = []
      for (const sender of senders) {
        for (const peer of samplePeers(sender, nodes, fanout)) {
          if (informed.has(peer)) continue
          informed.add(peer)
          newlyInformed.push(peer)
        }
      }
      senders = newlyInformed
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
