/** Bug: includes itself among the gossip targets, which wastes messages. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let members: string[] = [node.id]

  node.on('topology', ({ topology }) => {
    members = [node.id, ...(topology[node.id] ?? [])]
    return { type: 'topology_ok' }
  })

  node.every(200, () => {
    const messages = [...seen]
    const pool = [...members]
    for (let i = 0; i < 3 && pool.length > 0; i++) {
      const [peer = ''] = pool.splice(Math.floor(node.random() * pool.length), 1)
      node.send(peer, { type: 'gossip', messages })
    }
  })

  node.on('gossip', ({ messages }) => {
    for (const message of messages) seen.add(message)
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
