import type { Node } from 'gossip-workbench'

type Value = number | string

const recentMs = 500
const repairEveryMs = 1000

/**
 * The push gossip of 2.3, with a tuned fanout and interval.
 *
 * Cost: 25 nodes × 8 peers ÷ 0.11 s is 1,818 messages per second, or about 18
 * per request. Latency: a node sends 73 messages per second, for which the
 * lesson estimates a median of 360 ms. The measured one is about 350 ms.
 *
 * This assumes that the set is small enough to send once a second. For a larger
 * one, repair with the digests of task 2.4.
 */
export default function (node: Node<'2.5'>) {
  let fanout = 8
  let timer = node.every(110, runRound)

  node.on('configure', (body) => {
    fanout = body.fanout
    timer.cancel()
    timer = node.every(body.gossip_interval_ms, runRound)
    return { type: 'configure_ok' }
  })

  /** When this node learned each of its values, by `performance.now()`. */
  const learnedAt = new Map<Value, number>()
  let lastRepairAt = performance.now()
  // The counters for `gossip_stats`.
  let received = 0
  let sent = 0

  function learn(value: Value) {
    if (!learnedAt.has(value)) learnedAt.set(value, performance.now())
  }

  /**
   * Most rounds carry only the recent values, which keeps them small. About
   * once a second, a round carries the whole set, which repairs a partition.
   */
  function runRound() {
    const now = performance.now()
    const isRepair = now - lastRepairAt >= repairEveryMs
    if (isRepair) lastRepairAt = now
    const messages: Value[] = []
    for (const [value, time] of learnedAt)
      if (isRepair || now - time < recentMs) messages.push(value)
    for (const peer of pickPeers(fanout)) {
      sent++
      node.send(peer, { type: 'gossip_sync', messages })
    }
  }

  node.on('gossip_sync', ({ messages }) => {
    for (const value of messages) learn(value)
  })

  node.on('broadcast', ({ message }) => {
    received++
    learn(message)
    return { type: 'broadcast_ok' }
  })

  node.on('gossip_stats', () => ({
    type: 'gossip_stats_ok',
    broadcasts_received: received,
    gossip_messages_sent: sent,
    messages_per_op: received === 0 ? 0 : sent / received,
    unique_messages: learnedAt.size,
  }))

  // A node can gossip with any peer, so this handler ignores the topology.
  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('read', () => ({ type: 'read_ok', messages: [...learnedAt.keys()] }))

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
