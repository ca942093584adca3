import type { Node } from 'gossip-workbench'

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  // nodes: 25, target_prob: 0.99, rounds: 5 → min_fanout: 15, miss_prob: 0.007416
  node.on('calc_fanout', ({ nodes, target_prob, rounds }) => {
    throw node.error(
      10,
      `Not written yet: find the fanout for ${nodes} nodes, ${rounds} rounds and a target of ${target_prob}.`,
    )
  })

  // nodes: 25, fanout: 3, rounds: 5, trials: 100 → delivery_rate: 0.99, avg_rounds_to_all: 4.05
  node.on('simulate_gossip', ({ nodes, fanout, rounds, trials }) => {
    throw node.error(
      10,
      `Not written yet: run ${trials} trials with ${nodes} nodes, fanout ${fanout} and ${rounds} rounds.`,
    )
  })
}
