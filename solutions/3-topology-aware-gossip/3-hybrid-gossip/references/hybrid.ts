/** Comparison baseline: a tree for low latency, plus full-state gossip every 200 ms to repair losses. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const index = node.nodeIds.indexOf(node.id)
  /** This node's parent and up to three children. */
  const neighbors = node.nodeIds.filter((_, otherIndex) => {
    const isChild = otherIndex > 0 && Math.floor((otherIndex - 1) / 3) === index
    return isChild || (index > 0 && Math.floor((index - 1) / 3) === otherIndex)
  })

  function spread(message: Value, from: string) {
    if (seen.has(message)) return
    seen.add(message)
    for (const neighbor of neighbors) {
      if (neighbor !== from) node.send(neighbor, { type: 'tree_broadcast', message })
    }
  }

  node.on('tree_broadcast', ({ message }, { src }) => spread(message, src))

  node.on('broadcast', ({ message }, { src }) => {
    spread(message, src)
    return { type: 'broadcast_ok' }
  })

  node.every(200, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer !== undefined) node.send(peer, { type: 'gossip', messages: [...seen] })
  })

  node.on('gossip', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
  })

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
