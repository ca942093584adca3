// Bug: reads the peer's revision after its content, so it skips a write between the two requests.
import type { Node } from 'gossip-workbench'

export default function (node: Node<'4.4'>) {
  type Vector = Record<string, number>
  type Version = { value: unknown; vc: Vector; ts: number; by: string }
  const store = new Map<string, Version[]>()
  const counts = new Map<string, number>()
  const merged = new Map<string, number>()
  let revision = 0
  let mode = 'vv'

  function covers(a: Version, b: Version) {
    if (mode === 'lww') return a.ts > b.ts || (a.ts === b.ts && a.by >= b.by)
    return Object.keys(b.vc).every((id) => (a.vc[id] ?? 0) >= b.vc[id])
  }

  function put(key: string, version: Version) {
    const old = store.get(key) ?? []
    if (old.some((other) => covers(other, version))) return
    store.set(key, [...old.filter((other) => !covers(version, other)), version])
    revision++
  }

  node.on('set_mode', (body) => {
    mode = body.mode
    return { type: 'set_mode_ok' }
  })

  node.on('vv_write', ({ key, value, context = {} }, { src }) => {
    const count = Math.max(counts.get(`${src} ${key}`) ?? 0, context[src] ?? 0) + 1
    counts.set(`${src} ${key}`, count)
    const vc = { ...context, [src]: count }
    const ts = Math.max(node.now(), ...(store.get(key) ?? []).map((v) => v.ts + 1))
    put(key, { value, vc, ts, by: node.id })
    return { type: 'vv_write_ok', vc }
  })

  node.on('vv_read', ({ key }) => {
    if (!store.has(key)) throw node.error(20)
    return { type: 'vv_read_ok', values: store.get(key)!.map(({ value, vc }) => ({ value, vc })) }
  })

  node.on('revision', () => ({ type: 'revision_ok', revision }))
  node.on('content', ({ since }) => ({ type: 'content_ok', revision, entries: revision > since ? [...store] : [] }))

  async function pull(peer: string) {
    const content = await node.rpc(peer, { type: 'content', since: merged.get(peer) ?? 0 })
    if (content.entries.length === 0) return
    for (const [key, versions] of content.entries) {
      for (const version of versions) put(key, version)
    }
    const latest = await node.rpc(peer, { type: 'revision' })
    merged.set(peer, latest.revision)
  }

  node.every(300, () => {
    for (const peer of node.peers) pull(peer).catch(() => {})
  })
}
