import type { Node } from 'gossip-workbench'

/** A version vector has one count for each client. A missing count is 0. */
type Vector = { [client: string]: number }

/** One write. `vv` mode compares `vc`, and `lww` mode `ts` and then `node`. */
type Version = { value: unknown; vc: Vector; ts: number; node: string }

const fanout = 2
const gossipIntervalMs = 200
const epsilonSeconds = 1e-6

/**
 * One store with two modes. `vv` keeps concurrent writes as siblings, until a
 * write dominates them. `lww` keeps one write, as in 4.3, and loses the others.
 *
 * This assumes that a client's last write is in its context, or was counted by
 * this node. Otherwise, two writes could get the same vector, and one would be
 * lost. It also assumes that the store is small enough to send in every round.
 */
export default function (node: Node<'4.4'>) {
  let mode = 'vv'
  const store = new Map<string, Version[]>()
  /** How often each client has written each key. */
  const writeCounts = new Map<string, number>()

  function merge(key: string, version: Version) {
    const stored = store.get(key) ?? []
    if (mode === 'lww') {
      if (wins(version, stored[0])) store.set(key, [version])
      return
    }
    // An equal vector is a repeat of the same write.
    if (stored.some(({ vc }) => dominatesOrEquals(vc, version.vc))) return
    const siblings = stored.filter(
      ({ vc }) => !dominatesOrEquals(version.vc, vc),
    )
    store.set(key, [...siblings, version])
  }

  node.on('set_mode', (body) => {
    mode = body.mode
    return { type: 'set_mode_ok' }
  })

  node.on('vv_write', ({ key, value, context }, { src }) => {
    // The context may be out of date. So may this node's count, if the client
    // has written elsewhere.
    const countKey = `${src} ${key}`
    const counted = writeCounts.get(countKey) ?? 0
    const count = Math.max(counted, context[src] ?? 0) + 1
    writeCounts.set(countKey, count)
    const vc = { ...context, [src]: count }
    // In lww mode, a write must beat the version that it replaces.
    const last = store.get(key)?.[0]?.ts ?? 0
    const ts = Math.max(node.now() / 1000, last + epsilonSeconds)
    merge(key, { value, vc, ts, node: node.id })
    return { type: 'vv_write_ok', vc }
  })

  node.on('vv_read', ({ key }) => {
    const versions = store.get(key)
    if (versions === undefined) throw node.error(20, 'Key not found')
    const values = versions.map(({ value, vc }) => ({ value, vc }))
    return { type: 'vv_read_ok', values }
  })

  node.every(gossipIntervalMs, () => {
    for (const peer of pickPeers(fanout))
      node.send(peer, { type: 'gossip', entries: [...store] })
  })

  node.on('gossip', ({ entries }) => {
    for (const [key, versions] of entries) {
      for (const version of versions) merge(key, version)
    }
  })

  /** Picks `count` different peers at random, or all if there are fewer. */
  function pickPeers(count: number): string[] {
    const pool = [...node.peers]
    const picked: string[] = []
    while (picked.length < count && pool.length > 0) {
      const index = Math.floor(node.random() * pool.length)
      picked.push(...pool.splice(index, 1))
    }
    return picked
  }
}

/** Whether no count in `a` is lower than the same client's count in `b`. */
function dominatesOrEquals(a: Vector, b: Vector): boolean {
  return Object.entries(b).every(([client, count]) => (a[client] ?? 0) >= count)
}

/** The higher timestamp wins. The node ID is the tie-breaker. */
function wins(version: Version, current: Version | undefined): boolean {
  if (current === undefined) return true
  if (version.ts !== current.ts) return version.ts > current.ts
  return version.node > current.node
}
