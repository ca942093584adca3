// Bug: the blocklist is applied to a value's author, and not just to the peer that forwards it.
// Rule: Each side of a partition converges within 3 s: each member's values must reach the whole group.
// Run: n1 blocks n3. n3 gets "a" and passes it to n2, which then blocks n3 too. n1 and n2 stay connected for 10
// s, but n1 refuses n2's "a".
// Report: https://github.com/libp2p/go-libp2p-pubsub/issues/150 (by analogy: author confused with forwarder)
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  let blocked = new Set<string>()
  const outbox = new Map(node.peers.map((p) => [p, new Map<Value, string>()]))
  node.filter(({ src }) => !(outbox.has(src) && blocked.has(src)))
  node.on('partition', (body) => {
    blocked = new Set(body.blocked)
    return { type: 'partition_ok' }
  })
  node.on('heal', () => {
    blocked.clear()
    return { type: 'heal_ok' }
  })
  function publish(value: Value, author: string, from?: string) {
    seen.add(value)
    for (const [peer, queue] of outbox) if (peer !== from && peer !== author) queue.set(value, author)
  }
  node.on('broadcast', ({ message }) => {
    publish(message, node.id)
    return { type: 'broadcast_ok' }
  })
  node.every(400, () => {
    for (const [peer, queue] of outbox)
      if (queue.size && !blocked.has(peer)) node.send(peer, { type: 'gossip', entries: [...queue] })
  })
  node.on('gossip', ({ entries }, { src }) => {
    const values: Value[] = []
    for (const [value, author] of entries) {
      if (!seen.has(value) && !blocked.has(author)) publish(value, author, src)
      if (seen.has(value)) values.push(value)
    }
    node.send(src, { type: 'stored', values })
  })
  node.on('stored', ({ values }, { src }) => {
    for (const value of values) outbox.get(src)!.delete(value)
  })
}
