/** Bug: gives up after five attempts, one second apart, so values never cross a longer partition. */
import type { Node } from 'gossip-workbench'

type Value = number | string

const maxAttempts = 5

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  async function deliver(message: Value, neighbor: string) {
    for (let attempt = 1; attempt <= maxAttempts; attempt++) {
      try {
        await node.rpc(neighbor, { type: 'broadcast', message })
        return
      } catch {
        node.log(`${neighbor} did not ack ${message}, attempt ${attempt}`)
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
      for (const neighbor of neighbors) if (neighbor !== src) void deliver(message, neighbor)
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
