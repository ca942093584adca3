import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()
  const stats = { received: 0, forwarded: 0, duplicates: 0 }
  let fanout = 2

  // fanout: 3
  node.on('configure', (body) => {
    fanout = body.fanout
    return { type: 'configure_ok' }
  })

  // message: 42, from a client
  node.on('broadcast', ({ message }) => {
    throw node.error(10, `Not written yet: store ${message} and gossip it to ${fanout} random peers.`)
  })

  // message: 42, from a node: node.send(peer, { type: 'gossip', message })
  node.on('gossip', () => {})

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })

  node.on('gossip_stats', () => {
    return { type: 'gossip_stats_ok', ...stats }
  })
}
