// Earns the star: adds a hub that relays batches.
//
// The hub replaces push gossip. Values go in a log for each origin, and version
// vectors find the gaps to repair.

import type { Node } from 'gossip-workbench'

type Value = number | string
/**
 * Consecutive entries, starting at index `from`, in the log of values that
 * clients sent to `origin`.
 */
type LogSegment = { origin: string; from: number; values: Value[] }

/**
 * How long the hub buffers values. A longer delay saves messages but
 * adds latency.
 */
const batchDelayMs = 150

/**
 * Hub-and-spoke broadcast with anti-entropy. Nodes forward client values to
 * the hub, which batches them and sends each batch to every node. A value
 * takes two hops plus the batch delay, and all values in a batch share the
 * cost of the fan-out.
 *
 * A partition delays values but doesn't lose them. Every second, each node
 * compares version vectors with the hub (and the hub with a random peer), and
 * both sides fill each other's gaps. `configure` tunes these rounds.
 *
 * This assumes that nodes don't restart. A restarted node starts its log again,
 * so peers can miss its new values.
 */
export default function (node: Node<'2.5'>) {
  const hub = node.nodeIds[0] ?? node.id
  const seen = new Set<Value>()
  const logs = new Map<string, (Value | undefined)[]>()
  let buffer: LogSegment[] = []
  let isFlushScheduled = false
  let fanout = 1
  let received = 0
  let sent = 0
  let timer = node.every(1000, repair)

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))

  node.on('configure', (body) => {
    fanout = body.fanout
    timer.cancel()
    timer = node.every(body.gossip_interval_ms, repair)
    return { type: 'configure_ok' }
  })

  node.on('gossip_stats', () => ({
    type: 'gossip_stats_ok',
    broadcasts_received: received,
    gossip_messages_sent: sent,
    messages_per_op: received === 0 ? 0 : sent / received,
    unique_messages: seen.size,
  }))

  node.on('broadcast', ({ message }) => {
    received++
    const segment = {
      origin: node.id,
      from: logOf(node.id).length,
      values: [message],
    }
    if (node.id === hub) receive([segment])
    else {
      store([segment])
      send(hub, { type: 'up', logs: [segment] })
    }
    return { type: 'broadcast_ok' }
  })

  node.on('up', (body) => receive(body.logs))
  node.on('down', (body) => void store(body.logs))

  node.on('gossip_sync', ({ have, logs }) => {
    receive(logs)
    return {
      type: 'gossip_sync_ok',
      have: versionVector(),
      logs: segmentsAfter(have),
    }
  })

  /** Stores the segments. The hub also buffers new ones for its next batch. */
  function receive(segments: LogSegment[]) {
    const newSegments = store(segments)
    if (node.id !== hub || newSegments.length === 0) return
    buffer.push(...newSegments)
    if (isFlushScheduled) return
    isFlushScheduled = true
    node.after(batchDelayMs, () => {
      isFlushScheduled = false
      for (const peer of node.peers) send(peer, { type: 'down', logs: buffer })
      buffer = []
    })
  }

  function repair() {
    const peers = node.id === hub ? [] : [hub]
    const pool = node.peers.filter((peer) => peer !== hub)
    while (peers.length < fanout && pool.length > 0)
      peers.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
    for (const peer of peers) syncWith(peer).catch(() => {})
  }

  /** One push-pull exchange. If it times out, a later round retries. */
  async function syncWith(peer: string) {
    sent++
    const reply = await node.rpc(peer, {
      type: 'gossip_sync',
      have: versionVector(),
      logs: [],
    })
    receive(reply.logs)
    const missing = segmentsAfter(reply.have)
    if (missing.length > 0) send(peer, { type: 'up', logs: missing })
  }

  function send(peer: string, body: { type: string; logs: LogSegment[] }) {
    sent++
    node.send(peer, body)
  }

  /** Returns the segments that contained new values. */
  function store(segments: LogSegment[]): LogSegment[] {
    return segments.flatMap(({ origin, from, values }) => {
      const log = logOf(origin)
      const isKnown = values.every(
        (_, index) => log[from + index] !== undefined,
      )
      for (const [index, value] of values.entries()) {
        log[from + index] = value
        seen.add(value)
      }
      return isKnown ? [] : [{ origin, from, values }]
    })
  }

  /**
   * The length of each origin's gap-free log prefix. Lost or reordered messages
   * can leave gaps.
   */
  function versionVector(): { [origin: string]: number } {
    return Object.fromEntries(
      [...logs].map(([origin, log]) => [origin, prefixLength(log)]),
    )
  }

  /** The segments that a peer with the version vector `have` is missing. */
  function segmentsAfter(have: { [origin: string]: number }): LogSegment[] {
    return [...logs].flatMap(([origin, log]) => {
      const from = have[origin] ?? 0
      const values = log.slice(from, prefixLength(log)) as Value[]
      return values.length === 0 ? [] : [{ origin, from, values }]
    })
  }

  function logOf(origin: string): (Value | undefined)[] {
    const log = logs.get(origin) ?? []
    logs.set(origin, log)
    return log
  }
}

function prefixLength(log: (Value | undefined)[]): number {
  let length = 0
  while (length < log.length && log[length] !== undefined) length++
  return length
}
