/** Compares nothing: it sends the whole store over and over, one packet at a time. */
import type { Node } from 'gossip-workbench'

type Entry = [key: string, value: unknown, ts: number, node: string]

export default function (node: Node) {
  const store = new Map<string, Entry>()
  let position = 0

  function merge(entry: Entry) {
    const [key, , ts, writer] = entry
    const [, , oldTs = -1, oldWriter = ''] = store.get(key) ?? []
    if (ts > oldTs || (ts === oldTs && writer > oldWriter)) store.set(key, entry)
  }

  node.on('write', ({ key, value }) => {
    const ts = Math.max(node.now() / 1000, (store.get(key)?.[2] ?? 0) + 1e-6)
    merge([key, value, ts, node.id])
    return { type: 'write_ok', ts }
  })

  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined) throw node.error(20, 'Key not found')
    return { type: 'kv_read_ok', key, value: entry[1], ts: entry[2] }
  })

  node.on('entries', ({ entries }) => entries.forEach(merge))

  node.every(200, () => {
    const all = [...store.values()]
    if (position >= all.length) position = 0
    const entries: Entry[] = []
    let room = 1300
    for (const entry of all.slice(position)) {
      room -= new TextEncoder().encode(JSON.stringify(entry)).length + 1
      if (room < 0) break
      entries.push(entry)
    }
    position += entries.length
    for (const peer of node.peers) node.send(peer, { type: 'entries', entries })
  })
}
