import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()

  // message: 42
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and periodically compare digests with a peer.')
  })

  // → digest: '5f3a', count: 3
  // The sandbox has no crypto module, so write your own hash function, such as FNV-1a. Use at least 50 bits.
  node.on('digest', () => {
    return { type: 'digest_ok', digest: '', count: seen.size }
  })

  // remote_digest: '77c0', remote_messages: [7, 42] or null
  // → match: true, transferred: 0, or match: false, transferred: 1, local_messages: [42, 1, 2, 7]
  node.on('digest_sync', () => {
    return { type: 'digest_sync_ok', match: true, transferred: 0 }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
