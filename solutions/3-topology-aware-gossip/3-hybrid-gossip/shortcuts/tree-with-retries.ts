/** Task 3.2 with endless retries instead of gossip: the origin resends each value until every node has acked it. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const unacked = new Map<Value, Set<string>>()
  const index = node.nodeIds.indexOf(node.id)
  const neighbors = [Math.floor((index - 1) / 2), 2 * index + 1, 2 * index + 2].flatMap(
    (i) => node.nodeIds[i] ?? [],
  )

  function spread(message: Value, origin: string, src: string) {
    if (seen.has(message)) return
    seen.add(message)
    for (const id of neighbors) if (id !== src) node.send(id, { type: 'tree_broadcast', message, origin })
  }

  function resend(message: Value) {
    const missing = unacked.get(message) ?? new Set<string>()
    for (const peer of missing) node.send(peer, { type: 'direct', message })
    if (missing.size > 0) node.after(1000, () => resend(message))
  }

  node.on('broadcast', ({ message }, { src }) => {
    spread(message, node.id, src)
    unacked.set(message, new Set(node.peers))
    node.after(1000, () => resend(message))
    return { type: 'broadcast_ok' }
  })
  node.on('tree_broadcast', ({ message, origin }, { src }) => {
    spread(message, origin, src)
    node.send(origin, { type: 'ack', message })
  })
  node.on('direct', ({ message }, { src }) => {
    seen.add(message)
    node.send(src, { type: 'ack', message })
  })
  node.on('ack', ({ message }, { src }) => void unacked.get(message)?.delete(src))
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
