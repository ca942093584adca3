import type { Node } from 'gossip-workbench'

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
type Entry = { value: Json; ts: number; node: string }

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const store = new Map<string, Entry>()

  // key: 'x', value: 7 → write_ok, ts: 12.5
  node.on('write', () => {
    throw node.error(10, 'Not written yet: store the value with a timestamp and replicate it.')
  })

  // key: 'x' → kv_read_ok, key, value, ts
  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined) throw node.error(20, `Key not found: ${key}`)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })

  // entries: { x: { value, ts, node } } → kv_merge_ok, updated: 1
  node.on('kv_merge', () => {
    return { type: 'kv_merge_ok', updated: 0 }
  })
}
