import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()

  // message: 42
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and gossip it on a timer.')
  })

  // fanout: 3, gossip_interval_ms: 100 (the defaults are 2 and 200)
  node.on('configure', () => {
    return { type: 'configure_ok' }
  })

  // A client requests an immediate round.
  node.on('gossip_round', () => {
    return { type: 'gossip_round_ok', peers_contacted: 0, messages_sent: 0 }
  })

  // messages: [7, 42], from a peer or a client
  node.on('gossip_sync', () => {
    return { type: 'gossip_sync_ok', new_count: 0 }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
