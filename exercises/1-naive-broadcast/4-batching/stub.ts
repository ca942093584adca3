import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()
  let maxBatch = 10
  let maxDelayMs = 50

  node.on('configure', ({ max_batch, max_delay_ms }) => {
    maxBatch = max_batch
    maxDelayMs = max_delay_ms
    return { type: 'configure_ok' }
  })

  // topology: { n1: ['n2'], … }
  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // message: 42, from a client
  node.on('broadcast', () => {
    throw node.error(
      10,
      `Not written yet: buffer the value, and flush after ${maxBatch} values or ${maxDelayMs} ms.`,
    )
  })

  // messages: [42, 'x', 7], from a neighbor: node.send(neighbor, { type: 'batch', messages })
  node.on('batch', () => {})

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
