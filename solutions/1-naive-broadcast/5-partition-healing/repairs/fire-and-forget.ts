/** Repair: resends each value until the neighbor acks it. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  async function deliver(neighbor: string, message: Value) {
    for (;;) {
      try {
        await node.rpc(neighbor, { type: 'broadcast', message }, { timeoutMs: 500 })
        return
      } catch {
        // The request or its ack was lost.
      }
    }
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of neighbors) {
        if (neighbor !== src) void deliver(neighbor, message)
      }
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
