import type { Node } from 'gossip-workbench'

type Value = number | string

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts.
export default function (node: Node<'2.3'>) {
  const seen = new Set<Value>()

  // A client sends a value to broadcast in the request's `message` field.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and gossip it on a timer.')
  })

  // The request's `fanout` field sets the number of peers per round, and `gossip_interval_ms` sets the time
  // between rounds. The defaults are 2 peers and 200 ms.
  node.on('configure', () => {
    return { type: 'configure_ok' }
  })

  // A client sends this request to make the node run a gossip round immediately.
  node.on('gossip_round', () => {
    return { type: 'gossip_round_ok', peers_contacted: 0, messages_sent: 0 }
  })

  // A peer or a client sends an array of values in the request's `messages` field.
  node.on('gossip_sync', () => {
    return { type: 'gossip_sync_ok', new_count: 0 }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
