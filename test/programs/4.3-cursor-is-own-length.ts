import type { Node } from 'gossip-workbench'

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
type Entry = { value: Json; ts: number; node: string }

const gossipIntervalMs = 100

const epsilonSeconds = 1e-6

export default function (node: Node<'4.3'>) {
  const store = new Map<string, Entry>()
  const log: [string, Entry][] = []
  const cursors = new Map<string, number>()

  function merge(key: string, entry: Entry) {
    const current = store.get(key)
    if (current !== undefined && compare(entry, current) <= 0) return
    store.set(key, entry)
    log.push([key, entry])
    for (const peer of node.peers.slice(0, 4)) node.send(peer, { type: 'push', key, entry })
  }

  function mergeAll(entries: { [key: string]: Entry }) {
    for (const [key, entry] of Object.entries(entries)) merge(key, entry)
  }

  node.on('write', ({ key, value }) => {
    const now = node.now() / 1000
    const current = store.get(key)
    const ts = current === undefined ? now : Math.max(now, current.ts + epsilonSeconds)
    merge(key, { value, ts, node: node.id })
    return { type: 'write_ok', ts }
  })

  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined) throw node.error(20, `Key not found: ${JSON.stringify(key)}`)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })

  node.on('kv_merge', ({ entries }) => {
    mergeAll(entries)
    return { type: 'kv_merge_ok' }
  })

  node.on('push', ({ key, entry }) => merge(key, entry))
  node.on('fetch', ({ offset }) => ({ type: 'fetch_ok', entries: log.slice(offset) }))

  node.every(gossipIntervalMs, async () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    const offset = cursors.get(peer) ?? 0
    const page = await node.rpc(peer, { type: 'fetch', offset }).catch(() => undefined)
    if (page === undefined) return
    for (const [key, entry] of page.entries) merge(key, entry)
    cursors.set(peer, log.length)
  })
}

function compare(a: Entry, b: Entry): number {
  if (a.ts !== b.ts) return a.ts - b.ts
  return a.node < b.node ? -1 : a.node > b.node ? 1 : 0
}
