/**
 * Rumor mongering with blind push and a coin (Demers et al., 1987, Table 2). In each cycle, an infective node sends the
 * rumor to a random peer. It gets no feedback, and loses interest with probability 1/k after each send.
 */
import type { Node } from 'gossip-workbench'

const cycleMs = 100

export default function (node: Node) {
  let hasRumor = false

  function spreadInNextCycle(k: number) {
    node.after(cycleMs - (node.now() % cycleMs), () => {
      const peer = node.peers[Math.floor(node.random() * node.peers.length)] as string
      node.send(peer, { type: 'rumor', k })
      if (node.random() >= 1 / k) spreadInNextCycle(k)
    })
  }

  function learn(k: number) {
    if (!hasRumor) spreadInNextCycle(k)
    hasRumor = true
  }

  node.on('start', ({ k }) => {
    learn(k)
    return { type: 'start_ok' }
  })

  node.on('rumor', ({ k }) => learn(k))
}
