// Bug: takes a peer's reply to a ping as proof that the next message will arrive.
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

  node.on('ping', () => ({ type: 'ping_ok' }))
  node.on('state', ({ entries }) => {
    for (const [key, entry] of entries) store.set(key, entry)
    return { type: 'state_ok' }
  })
  async function sync(peer: string) {
    await node.rpc(peer, { type: 'ping' })
    const entries = [...store]
    node.send(peer, { type: 'state', entries })
    synced.set(peer, entries.length)
  }
  node.every(200, () => {
    for (const peer of listStalePeers()) sync(peer).catch(() => {})
  })
}
