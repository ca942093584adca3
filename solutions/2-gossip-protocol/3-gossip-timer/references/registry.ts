/**
 * A central registry, for comparison with gossip. n1 keeps all values in arrival order. Every 100 ms, each
 * other node uploads its unacked values and fetches the values after its last offset.
 */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const [registry = node.id] = node.nodeIds
  const seen = new Set<Value>()
  const unacked = new Set<Value>()
  let offset = 0

  node.on('sync', ({ messages, after }: { messages: Value[]; after: number }) => {
    for (const message of messages) seen.add(message)
    return { type: 'sync_ok', messages: [...seen].slice(after), length: seen.size }
  })

  node.every(100, () => {
    if (node.id !== registry) sync().catch(() => {})
  })

  async function sync() {
    const uploaded = [...unacked]
    const { messages, length } = await node.rpc(registry, { type: 'sync', messages: uploaded, after: offset })
    for (const message of messages) seen.add(message)
    for (const message of uploaded) unacked.delete(message)
    offset = Math.max(offset, length)
  }

  node.on('broadcast', ({ message }) => {
    if (node.id !== registry && !seen.has(message)) unacked.add(message)
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
