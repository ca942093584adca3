import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => { neighbors = topology[node.id]; return { type: 'topology_ok' } })
  node.on('broadcast', ({ message }, { src }) => { learn(message, src); return { type: 'broadcast_ok' } })
  const pending = new Map()
  function learn(value, from) {
    if (seen.has(value)) return
    seen.add(value)
    for (const peer of neighbors) if (peer !== from) {
      if (!pending.has(peer)) pending.set(peer, new Set())
      pending.get(peer).add(value)
    }
  }
  node.on('push', ({ values }, { src }) => { for (const v of values) learn(v, src); return { type: 'push_ok' } })
  async function flush(peer, outbox) {
    const values = [...outbox].slice(0, 10)
    try {
      await node.rpc(peer, { type: 'push', values })
      for (const v of values) outbox.delete(v)
    } catch {}
  }
  node.every(100, () => { for (const [peer, outbox] of pending) if (outbox.size) flush(peer, outbox) })
}
