/** Retries each value separately until the neighbor acks it. The default RPC timeout spaces the attempts 1 s apart. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'1.5'>) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  function deliver(neighbor: string, message: Value) {
    node.rpc(neighbor, { type: 'broadcast', message }).catch(() => deliver(neighbor, message))
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of neighbors) if (neighbor !== src) deliver(neighbor, message)
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
