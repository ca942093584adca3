/** Bug: awaits each neighbor in turn, so one lost message delays the rest of the round by a second. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  node.every(200, async () => {
    const pool = [...neighbors]
    for (let i = 0; i < 3 && pool.length > 0; i++) {
      const [peer = ''] = pool.splice(Math.floor(node.random() * pool.length), 1)
      try {
        await node.rpc(peer, { type: 'gossip', messages: [...seen] })
      } catch {
        // Timed out. A later round retries.
      }
    }
  })

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('gossip', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
    return { type: 'gossip_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
