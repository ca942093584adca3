// Each round carries only the first two keys.
export default function (node) {
  const store = new Map()
  function merge(key, entry) {
    const old = store.get(key)
    if (!old || entry.ts > old.ts || (entry.ts === old.ts && entry.node > old.node)) store.set(key, entry)
  }
  node.on('gossip', ({ entries }) => {
    for (const [key, entry] of entries) merge(key, entry)
  })
  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'gossip', entries: [...store].slice(0, 2) })
  })
  node.on('write', ({ key, value }) => {
    const ts = node.now() / 1000
    store.set(key, { value, ts, node: node.id })
    return { type: 'write_ok', ts }
  })
  node.on('kv_read', ({ key }) => {
    if (!store.has(key)) throw node.error(20)
    return { type: 'kv_read_ok', key, value: store.get(key).value, ts: store.get(key).ts }
  })
}
