import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'1.5'>) {
  const seen = new Set<Value>()
  const unacked = new Map(node.peers.map((peer) => [peer, new Set<Value>()]))

  function flush() {
    for (const [peer, pending] of unacked) {
      if (pending.size === 0) continue
      const values = [...pending]
      node.rpc(peer, { type: 'sync', values }).then(
        () => {
          for (const value of values) pending.delete(value)
        },
        () => {},
      )
    }
  }

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }) => {
    if (seen.has(message)) return { type: 'broadcast_ok' }
    seen.add(message)
    for (const pending of unacked.values()) pending.add(message)
    queueMicrotask(flush)
    return { type: 'broadcast_ok' }
  })

  node.on('sync', ({ values }) => {
    for (const value of values) seen.add(value)
    return { type: 'sync_ok' }
  })

  node.every(400, flush)

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
