/** Comparison baseline: every 200 ms, each node pushes its full state to two random peers. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()

  node.every(200, () => {
    const candidates = [...node.peers]
    for (let remaining = 2; remaining > 0 && candidates.length > 0; remaining--) {
      const [peer = ''] = candidates.splice(Math.floor(node.random() * candidates.length), 1)
      node.send(peer, { type: 'gossip', messages: [...seen] })
    }
  })

  node.on('gossip', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
