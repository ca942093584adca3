// Scuttlebutt: one version per writer.
//
// As in van Renesse et al. (2008), each writer numbers its writes, a delta
// carries them oldest first, and a writer's overwritten entries are dropped.
//
// Its weakness is that a version vouches for entries that a node may never have
// seen. Suppose that n3 skips a value because its writer has overwritten it,
// and the writer crashes before sending the overwrite. If n2 has the old value,
// n2 and n3 have equal digests but disagree, until the key is written again.
//
// It also assumes that the digest fits in a packet. Every restart adds a writer
// to the digest, so a real system expires old ones.

const gossipIntervalMs = 100
const maxPacketBytes = 1400
/** Room for all but the entries: src, dest, type, IDs and punctuation. */
const headerBytes = 120
const epsilonSeconds = 1e-6

const countBytes = (data) =>
  new TextEncoder().encode(JSON.stringify(data)).length

/** @param {import('gossip-workbench').Node<'5.6'>} node */
export default function (node) {
  // Versions start again after a restart, so each incarnation is a new writer.
  const self = `${node.id}-${node.random().toString(36).slice(2, 9)}`
  /** The highest version that this node has applied, for each writer. */
  const digest = {}
  /** Each writer's latest entry for each key, in version order. */
  const logs = new Map()
  /** The winning entry for each key. */
  const store = new Map()

  function apply(entry) {
    const { key, writer, version } = entry
    if (version <= (digest[writer] ?? 0)) return
    digest[writer] = version
    const log = logs.get(writer) ?? new Map()
    // A Map keeps insertion order, so delete the key to move it to the end.
    log.delete(key)
    logs.set(writer, log.set(key, entry))
    const current = store.get(key)
    if (current === undefined || compare(entry, current) > 0)
      store.set(key, entry)
  }

  /** As many of the entries that a peer lacks as fit in one packet. */
  function buildDelta(theirs) {
    const queues = [...logs].map(([writer, log]) => {
      const known = theirs[writer] ?? 0
      return known >= (digest[writer] ?? 0)
        ? []
        : [...log.values()].filter(({ version }) => version > known)
    })
    const delta = []
    let room = maxPacketBytes - headerBytes
    // The writers take turns, oldest entry first, so that one writer's backlog
    // doesn't hold up the others.
    for (let turn = 0; queues.some(({ length }) => turn < length); turn++) {
      for (const entry of queues.flatMap((queue) => queue[turn] ?? [])) {
        room -= countBytes(entry) + ','.length
        // Skipping to a smaller entry would raise the peer's version past this
        // one, and it would never ask again.
        if (room < 0) return delta
        delta.push(entry)
      }
    }
    return delta
  }

  node.on('write', ({ key, value }) => {
    const now = node.now() / 1000
    const ts = Math.max(now, (store.get(key)?.ts ?? 0) + epsilonSeconds)
    apply({ key, value, ts, writer: self, version: (digest[self] ?? 0) + 1 })
    return { type: 'write_ok', ts }
  })

  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined)
      throw node.error(20, `Key not found: ${JSON.stringify(key)}`)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })

  node.on('pull', (request) => ({
    type: 'pull_ok',
    entries: buildDelta(request.digest),
  }))

  node.every(gossipIntervalMs, async () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    try {
      const { entries } = await node.rpc(peer, { type: 'pull', digest })
      for (const entry of entries) apply(entry)
    } catch {
      // Timed out. The digest is unchanged, so the next round asks for the
      // same entries.
    }
  })
}

/**
 * Positive if `a` wins. A writer's name starts with its node's ID, so that ID
 * breaks ties.
 */
function compare(a, b) {
  if (a.ts !== b.ts) return a.ts - b.ts
  return a.writer < b.writer ? -1 : a.writer > b.writer ? 1 : 0
}
