// Bug: a late reply replaces a newer snapshot of the peer's entries.
export default function (node) {
  const mine = { version: 0, entries: [] }
  const snapshots = new Map([[node.id, mine]])
  const beats = (a, b) => !b || a.ts > b.ts || (a.ts === b.ts && a.node > b.node)

  function find(key) {
    let winner
    for (const { entries } of snapshots.values())
      for (const entry of entries) if (entry.key === key && beats(entry, winner)) winner = entry
    return winner
  }

  function put(entry) {
    if (!beats(entry, find(entry.key))) return
    mine.entries = [...mine.entries.filter(({ key }) => key !== entry.key), entry]
    mine.version++
  }

  node.on('write', ({ key, value }) => {
    const ts = Math.max(node.now() / 1000, (find(key)?.ts ?? 0) + 0.001)
    put({ key, value, ts, node: node.id })
    return { type: 'write_ok', ts }
  })

  node.on('kv_merge', ({ entries }) => {
    for (const [key, entry] of Object.entries(entries)) put({ key, node: '', ...entry })
    return { type: 'kv_merge_ok' }
  })

  node.on('kv_read', ({ key }) => {
    const entry = find(key)
    if (!entry) throw node.error(20)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })

  node.on('pull', () => ({ type: 'pull_ok', snapshot: mine }))

  async function pull(src) {
    const { snapshot } = await node.rpc(src, { type: 'pull' })
    snapshots.set(src, snapshot)
  }

  node.every(300, () => {
    for (const peer of node.peers) pull(peer).catch(() => {})
  })
}
