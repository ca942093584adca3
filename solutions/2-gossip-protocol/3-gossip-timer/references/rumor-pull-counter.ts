/**
 * Rumor mongering with pull, feedback and a counter (Demers et al., 1987, Table 3). In each cycle, every node polls a
 * random peer, which sends the rumor if it's infective. An infective node loses interest after `k` cycles in a row in
 * which no recipient needed the rumor. A cycle without any polls doesn't count.
 */
import type { Node } from 'gossip-workbench'

const cycleMs = 100

export default function (node: Node) {
  let rumor: { k: number } | undefined
  let unneeded = 0
  /** Whether each of this cycle's recipients needed the rumor. */
  let feedback: boolean[] = []

  node.every(cycleMs, () => {
    if (feedback.length > 0) unneeded = feedback.includes(true) ? 0 : unneeded + 1
    feedback = []
    const peer = node.peers[Math.floor(node.random() * node.peers.length)] as string
    node.send(peer, { type: 'poll' })
  })

  node.on('poll', (_body, { src }) => {
    if (rumor !== undefined && unneeded < rumor.k) node.send(src, { type: 'rumor', k: rumor.k })
  })

  node.on('start', ({ k }) => {
    rumor = { k }
    return { type: 'start_ok' }
  })

  node.on('rumor', ({ k }, { src }) => {
    node.send(src, { type: 'feedback', wasNeeded: rumor === undefined })
    rumor ??= { k }
  })

  node.on('feedback', ({ wasNeeded }) => {
    feedback.push(wasNeeded)
  })
}
