/** Operation-based: sends each add to every peer until it's acked. Unique IDs make redelivery harmless. */
import type { Node } from 'gossip-workbench'

type Operation = { id: string; delta: number }

export default function (node: Node<'5.5'>) {
  const applied = new Set<string>()
  let sequence = 0
  let value = 0

  function apply({ id, delta }: Operation) {
    if (applied.has(id)) return
    applied.add(id)
    value += delta
  }

  function deliver(peer: string, operation: Operation) {
    node.rpc(peer, { type: 'apply', operation }).catch(() => deliver(peer, operation))
  }

  node.on('add', ({ delta }) => {
    const operation = { id: `${node.id}-${sequence++}`, delta }
    apply(operation)
    for (const peer of node.peers) deliver(peer, operation)
    return { type: 'add_ok' }
  })

  node.on('apply', ({ operation }) => {
    apply(operation)
    return { type: 'apply_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', value }))
}
