// A node pushes its store for four rounds after a client's write, but only if that store was empty.
import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const store = new Map<string, any>()
  let rounds = 0
  function merge(entries: any) {
    for (const [key, next] of Object.entries<any>(entries)) {
      const old = store.get(key)
      if (!old || next.ts > old.ts || (next.ts === old.ts && next.node > old.node)) store.set(key, next)
    }
  }
  node.on('write', ({ key, value }) => {
    if (store.size === 0) rounds = 4
    const ts = Math.max(node.now() / 1000, (store.get(key)?.ts ?? 0) + 0.001)
    store.set(key, { value, ts, node: node.id })
    return { type: 'write_ok', ts }
  })
  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (!entry) throw node.error(20)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })
  node.on('kv_merge', ({ entries }) => {
    merge(entries)
    return { type: 'kv_merge_ok' }
  })
  node.on('push', ({ entries }) => merge(entries))
  node.every(100, () => {
    if (rounds === 0) return
    rounds--
    for (const peer of node.peers) node.send(peer, { type: 'push', entries: Object.fromEntries(store) })
  })
}
