import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  // node.now() survives a crash, but may jump. performance.now() restarts at 0, and never jumps.

  node.every(1000, () => {
    // Send one peer the table, including your own entry: { type: 'heartbeats', table }
  })

  // table: { n1: [generation, version], … }
  node.on('heartbeats', () => {})

  // threshold: 8 → suspicion_ok, phi: { n2: 0.31, n3: 9.2 }, suspects: ['n3']
  // phi has an entry for every peer whose heartbeat has reached this node.
  node.on('suspicion', () => {
    throw node.error(10, 'Not written yet: compute φ for each peer and list the suspects.')
  })
}
