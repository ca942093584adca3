/** Bug: copies a value with a spread, which turns an array into an object. */
import type { Node } from 'gossip-workbench'

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
type Entry = { value: Json; ts: number; node: string }

export default function (node: Node) {
  const store = new Map<string, Entry>()

  function merge(key: string, entry: Entry) {
    const current = store.get(key)
    if (current === undefined || compare(entry, current) > 0) store.set(key, entry)
  }

  function mergeAll(entries: { [key: string]: Entry }) {
    for (const [key, entry] of Object.entries(entries)) merge(key, entry)
  }

  node.on('write', ({ key, value }) => {
    const ts = Math.max(node.now() / 1000, (store.get(key)?.ts ?? 0) + 0.001)
    const copy = typeof value === 'object' && value !== null ? { ...value } : value
    merge(key, { value: copy, ts, node: node.id })
    return { type: 'write_ok', ts }
  })

  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (!entry) throw node.error(20, 'not found')
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })

  node.on('kv_merge', ({ entries }) => {
    mergeAll(entries)
    return { type: 'kv_merge_ok' }
  })

  node.on('gossip', ({ entries }) => {
    mergeAll(entries)
  })

  node.every(200, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer !== undefined) node.send(peer, { type: 'gossip', entries: Object.fromEntries(store) })
  })
}

function compare(a: Entry, b: Entry): number {
  if (a.ts !== b.ts) return a.ts - b.ts
  return a.node < b.node ? -1 : a.node > b.node ? 1 : 0
}
