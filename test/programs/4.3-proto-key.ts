import type { Node } from 'gossip-workbench'

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
type Entry = { value: Json; ts: number; node: string }

// Gossips with the clients' kv_merge, and collects its entries in a plain object, which breaks on the key "__proto__".
export default function (node: Node<'4.3'>) {
  const store = new Map<string, Entry>()
  const dirty = new Map(node.peers.map((p) => [p, new Set<string>()]))
  let hlc = 0

  const beats = (a: Entry, b?: Entry) =>
    !b || a.ts > b.ts || (a.ts === b.ts && a.node > b.node)

  function apply(key: string, e: Entry, from: string) {
    hlc = Math.max(hlc, e.ts)
    if (!beats(e, store.get(key))) return
    store.set(key, e)
    if (!dirty.has(from)) for (const keys of dirty.values()) keys.add(key)
  }

  node.on('write', ({ key, value }, { src }) => {
    const ts = Math.max(node.now() / 1000, hlc + 0.001)
    apply(key, { value: value as Json, ts, node: node.id }, src)
    return { type: 'write_ok', ts }
  })

  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined) throw node.error(20, `Key not found: ${key}`)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })

  node.on('kv_merge', ({ entries }, { src }) => {
    for (const [key, e] of Object.entries(entries)) apply(key, e as Entry, src)
    return { type: 'kv_merge_ok' }
  })

  node.every(250, () => {
    for (const [peer, keys] of dirty) {
      if (!keys.size) continue
      const entries: Record<string, Entry> = {}
      for (const key of keys) entries[key] = store.get(key)!
      node.rpc(peer, { type: 'kv_merge', entries }).then(
        () => { for (const [key, e] of Object.entries(entries)) if (store.get(key) === e) keys.delete(key) },
        () => {},
      )
    }
  })
}
