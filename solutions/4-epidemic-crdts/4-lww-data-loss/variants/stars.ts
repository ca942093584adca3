// Earns the star: adds a context to each read.
//
// It also gossips by push-pull, keeps timestamps in ms, and counts on from the
// vectors that it has stored.

import type { Node } from 'gossip-workbench'

/**
 * A version vector: how many writes from each client are in a version's causal
 * history (0 if absent).
 */
type Vector = { [client: string]: number }

/** One write. `vv` compares `vc`; `lww` compares `timestamp`, then `node`. */
type Version = { value: unknown; vc: Vector; timestamp: number; node: string }

/**
 * One store with two ways to handle conflicts. `vv` uses version vectors to
 * detect concurrent writes, and keeps them as siblings until a client that has
 * read them all writes again. `lww` keeps only the version with the latest
 * timestamp, and silently loses the others.
 *
 * This assumes that a client's last write is in its context, or known to the
 * node that it writes to. If a client writes blindly after it moves or its node
 * restarts, two writes can get the same count, and replicas then drop one or
 * disagree. Dotted version vectors let clients move, because each node numbers
 * its own writes. A node that restarts empty would still reuse its numbers, so
 * it must keep its counter on disk, or come back under a new ID.
 *
 * This also assumes that the store is small enough to send in every round.
 * Task 5.6 replicates a store in 1,400-byte packets.
 */
export default function (node: Node<'4.4'>) {
  let mode: 'lww' | 'vv' = 'vv'
  const store = new Map<string, Version[]>()
  // Writes per client and key. The store isn't enough, because `lww` mode
  // discards vectors.
  const writeCounts = new Map<string, number>()

  /**
   * A write must beat the version that it overwrites, even if that came from a
   * faster clock or from the same millisecond. Otherwise, gossip would bring
   * the old value back.
   */
  function nextTimestamp(key: string): number {
    const stored = store.get(key) ?? []
    return Math.max(node.now(), ...stored.map(({ timestamp }) => timestamp + 1))
  }

  node.on('set_mode', (body) => {
    mode = body.mode as typeof mode
    return { type: 'set_mode_ok' }
  })

  node.on('vv_write', ({ key, value, context = {} }, { src }) => {
    const counterKey = `${src} ${key}`
    // The client may have written through another node, so continue from its
    // highest count in any vector.
    const vectors = (store.get(key) ?? []).map(({ vc }) => vc)
    const known = elementwiseMax([context, ...vectors])
    const counter =
      Math.max(writeCounts.get(counterKey) ?? 0, known[src] ?? 0) + 1
    writeCounts.set(counterKey, counter)
    const vc = { ...context, [src]: counter }
    const version = { value, vc, timestamp: nextTimestamp(key), node: node.id }
    const versions = mode === 'lww' ? [] : (store.get(key) ?? [])
    store.set(key, pruneDominated([...versions, version]))
    return { type: 'vv_write_ok', vc }
  })

  node.on('vv_read', ({ key }) => {
    const versions = store.get(key)
    if (versions === undefined)
      throw node.error(20, `Key not found: ${JSON.stringify(key)}`)
    return {
      type: 'vv_read_ok',
      values: versions.map(({ value, vc }) => ({ value, vc })),
      context: elementwiseMax(versions.map(({ vc }) => vc)),
    }
  })

  const snapshot = () => [...store]

  function merge(entries: [string, Version[]][]) {
    for (const [key, versions] of entries) {
      const combined = [...(store.get(key) ?? []), ...versions]
      const kept =
        mode === 'lww' ? [combined.reduce(latest)] : pruneDominated(combined)
      store.set(key, kept)
    }
  }

  node.on('exchange', ({ entries }) => {
    merge(entries)
    return { type: 'exchange_ok', entries: snapshot() }
  })

  node.every(200, async () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    try {
      const request = { type: 'exchange', entries: snapshot() }
      const reply = await node.rpc(peer, request, { timeoutMs: 500 })
      merge(reply.entries)
    } catch {
      // Timed out. The next round retries with a random peer.
    }
  })
}

/** Drops dominated and duplicate versions, leaving only concurrent siblings. */
function pruneDominated(versions: Version[]): Version[] {
  // Equal vectors identify the same write, so only the first copy stays.
  return versions.filter(({ vc }, index) =>
    versions.every((other, otherIndex) =>
      otherIndex < index
        ? !dominatesOrEquals(other.vc, vc)
        : !dominates(other.vc, vc),
    ),
  )
}

/**
 * No count in `a` is lower and one is higher, so the causal history of `a`
 * includes that of `b`, and more.
 */
function dominates(a: Vector, b: Vector): boolean {
  return dominatesOrEquals(a, b) && !dominatesOrEquals(b, a)
}

function dominatesOrEquals(a: Vector, b: Vector): boolean {
  return Object.entries(b).every(([client, count]) => (a[client] ?? 0) >= count)
}

function elementwiseMax(vectors: Vector[]): Vector {
  const max: Vector = {}
  for (const vector of vectors) {
    for (const [client, count] of Object.entries(vector))
      max[client] = Math.max(max[client] ?? 0, count)
  }
  return max
}

/** A node never reuses a timestamp for a key, so its ID breaks every tie. */
function latest(a: Version, b: Version): Version {
  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b
  return a.node >= b.node ? a : b
}
