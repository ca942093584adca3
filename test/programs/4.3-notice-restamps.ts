// A notice of a write gives the old value the new timestamp, and that entry then wins everywhere.
import type { Node } from 'gossip-workbench'
type Value = number | string
type Entry = { value: unknown; ts: number; node: string }
const beats = (a: Entry, b?: Entry) => !b || a.ts > b.ts || (a.ts === b.ts && a.node > b.node)
export default function (node: Node) {
  const store = new Map<string, Entry>()
  const dirty = new Map<string, Set<string>>(node.peers.map((p) => [p, new Set()]))
  function put(key: string, entry: Entry, from: string) {
    if (!beats(entry, store.get(key))) return
    store.set(key, entry)
    for (const [peer, keys] of dirty) if (peer !== from) keys.add(key)
  }
  node.on('write', ({ key, value }, { src }) => {
    const old = store.get(key)
    const now = node.now() / 1000
    const ts = old && old.ts >= now ? old.ts + 0.001 : now
    put(key, { value, ts, node: node.id }, src)
    for (const peer of node.peers) node.send(peer, { type: 'wrote', key, ts })
    return { type: 'write_ok', ts }
  })
  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined) throw node.error(20, `Key not found: ${key}`)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })
  node.on('kv_merge', ({ entries }, { src }) => {
    for (const [key, entry] of Object.entries(entries)) put(key, entry as Entry, src)
    return { type: 'kv_merge_ok' }
  })
  node.on('wrote', ({ key, ts }) => {
    const entry = store.get(key)
    if (entry && entry.ts < ts) put(key, { ...entry, ts: ts + 1 }, '')
  })
  async function sync(peer: string) {
    const keys = dirty.get(peer)!
    if (keys.size === 0) return
    const sent = [...keys].map((k) => [k, store.get(k)!] as const)
    try {
      await node.rpc(peer, { type: 'kv_merge', entries: Object.fromEntries(sent) }, { timeoutMs: 2000 })
      for (const [k, e] of sent) if (store.get(k) === e) keys.delete(k)
    } catch {}
  }
  node.every(200, () => { for (const p of pickPeers(4)) void sync(p) })
  function pickPeers(count: number): string[] {
    return node.peers.map((p) => ({ p, r: node.random() })).sort((a, b) => a.r - b.r).slice(0, count).map((x) => x.p)
  }
}
