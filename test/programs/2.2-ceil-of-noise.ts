// Weakness: the closed form is rounded up together with its floating-point noise.
// It must pass, because the task says that no request is that close to a tie.
// Outside the task: nodes 11, rounds 1, target_prob 0.3. K=3 misses with exactly 0.7, but the reply is 4.
// Report: https://github.com/bbstats/chimeraboost/pull/51
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  function simulate(n: number, k: number, rounds: number, trials: number) {
    const offsets = Array.from({ length: n - 1 }, (_, i) => i + 1)
    let wins = 0
    let total = 0
    for (let trial = 0; trial < trials; trial++) {
      const informed = new Set([0])
      let round = 0
      for (; round < rounds && informed.size < n; round++)
        for (const sender of [...informed])
          for (let i = 0; i < k; i++) {
            const j = i + Math.floor(node.random() * (n - 1 - i))
            const offset = offsets[j]
            offsets[j] = offsets[i]
            offsets[i] = offset
            informed.add((sender + offset) % n)
          }
      if (informed.size < n) continue
      wins++
      total += round
    }
    return { delivery_rate: wins / trials, avg_rounds_to_all: wins ? total / wins : null }
  }
  node.on('simulate_gossip', (b) => ({ type: 'simulate_gossip_ok', ...simulate(b.nodes, b.fanout, b.rounds, b.trials) }))
  node.on('find_fanout', ({ nodes, rounds }) => {
    let k = 1
    while (k < nodes - 1 && simulate(nodes, k, rounds, 1000).delivery_rate < 0.99) k++
    return { type: 'find_fanout_ok', min_fanout: k }
  })
  node.on('calc_fanout', ({ nodes, rounds, target_prob }) => {
    const exact = (nodes - 1) * (1 - (1 - target_prob) ** (1 / rounds))
    const k = Math.max(1, Math.ceil(exact))
    return { type: 'calc_fanout_ok', min_fanout: k, miss_prob: (1 - k / (nodes - 1)) ** rounds }
  })
}
