import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()

  // topology: { n1: ['n2'], … }
  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // message: 42, from a client or a neighbor. This call forwards it, and throws on a timeout:
  // await node.rpc(neighbor, { type: 'broadcast', message })
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and resend it until every neighbor acks it.')
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
