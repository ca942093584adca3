// Bug: takes any ack for the ack of its latest message.
// It's only enough of a store for runs that write each key once.
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const store = new Map<string, { value: unknown; ts: number }>()
  /** How many entries each peer is thought to have. */
  const synced = new Map<string, number>()
  const listStalePeers = () => node.peers.filter((peer) => (synced.get(peer) ?? 0) < store.size)

  node.on('write', ({ key, value }) => {
    const ts = node.now() / 1000
    store.set(key, { value, ts })
    return { type: 'write_ok', ts }
  })
  node.on('kv_read', ({ key }) => {
    if (!store.has(key)) throw node.error(20)
    return { type: 'kv_read_ok', key, ...store.get(key) }
  })

  const sent = new Map<string, number>()
  node.on('state', ({ entries }, { src }) => {
    for (const [key, entry] of entries) store.set(key, entry)
    node.send(src, { type: 'ack', count: entries.length })
  })
  node.on('ack', (ack, { src }) => {
    synced.set(src, sent.get(src) ?? 0)
  })
  node.every(200, () => {
    for (const peer of listStalePeers()) {
      sent.set(peer, store.size)
      node.send(peer, { type: 'state', entries: [...store] })
    }
  })
}
