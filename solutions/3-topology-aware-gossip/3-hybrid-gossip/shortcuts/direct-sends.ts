/** Neither a tree nor gossip: the origin sends each value to every peer, and retries until the peer replies. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()

  function deliver(peer: string, message: Value) {
    node
      .rpc(peer, { type: 'tree_broadcast', message }, { timeoutMs: 500 })
      .catch(() => deliver(peer, message))
  }

  node.on('broadcast', ({ message }) => {
    if (!seen.has(message)) for (const peer of node.peers) deliver(peer, message)
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('tree_broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'tree_broadcast_ok' }
  })
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
