import type { Node } from 'gossip-workbench'

type Value = number | string

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts.
export default function (node: Node<'2.4'>) {
  const seen = new Set<Value>()

  // A client sends a value to broadcast in the request's `message` field.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and periodically compare digests with a peer.')
  })

  // Reply with a hash of this node's values in `digest`, and the number of values in `count`. Use `createHash`
  // from node:crypto, or write your own hash function, such as FNV-1a. The hash needs at least 50 bits.
  node.on('digest', () => {
    return { type: 'digest_ok', digest: '', count: seen.size }
  })

  // The request contains the sender's digest in `remote_digest`, and either an array of values or null in
  // `remote_messages`. If the digests match, reply with `match: true` and `transferred: 0`. Otherwise, reply
  // with the number of values that were new to this node and the whole merged set, as in this example:
  //   { type: 'digest_sync_ok', match: false, transferred: 1, local_messages: [42, 1, 2, 7] }
  node.on('digest_sync', () => {
    return { type: 'digest_sync_ok', match: true, transferred: 0 }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
