// 1.5: pushes one queued value at a time, with a timeout that is shorter than a round trip.
import type { Node } from 'gossip-workbench'
type Value = number | string
export default function (node: Node<'1.5'>) {
  const seen = new Set<Value>()
  const queues = new Map<string, Value[]>()
  node.on('topology', ({ topology }) => {
    for (const peer of topology[node.id] ?? []) queues.set(peer, [])
    return { type: 'topology_ok' }
  })
  function learn(value: Value, from: string) {
    if (seen.has(value)) return
    seen.add(value)
    for (const [peer, queue] of queues) if (peer !== from) queue.push(value)
  }
  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })
  node.on('push', ({ values }, { src }) => {
    for (const v of values) learn(v, src)
    return { type: 'push_ok' }
  })
  async function flush(peer: string, queue: Value[]) {
    const values = queue.slice(0, 1)
    try {
      await node.rpc(peer, { type: 'push', values }, { timeoutMs: 15 })
      queue.splice(0, values.length)
    } catch {
      // stays queued
    }
  }
  node.every(100, () => {
    for (const [peer, queue] of queues) if (queue.length) flush(peer, queue)
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
