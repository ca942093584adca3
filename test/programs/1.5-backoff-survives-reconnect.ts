// Bug: a link's reconnect delay doubles at each disconnect, and is never reset.
// Rule: Converges within 5 s of healing.
// Run: a pair has eight 3 s partitions, 30 s apart, with a write at the start of each. In the eighth, the delay
// is 25.6 s.
// Report: https://github.com/lightningnetwork/lnd/pull/1675
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })
  type Link = { queue: Value[]; busy: boolean; backoff: number }
  const BASE_MS = 100
  const DISCONNECT_AFTER = 5
  const links = new Map<string, Link>()
  async function drain(peer: string, link: Link) {
    link.busy = true
    let failures = 0
    while (link.queue.length) {
      const down = failures >= DISCONNECT_AFTER
      if (down) await new Promise((resolve) => setTimeout(resolve, link.backoff))
      const values = down ? [] : [...link.queue]
      try {
        await node.rpc(peer, { type: 'push', values }, { timeoutMs: 300 })
        link.queue.splice(0, values.length)
        failures = 0
      } catch {
        if (++failures === DISCONNECT_AFTER) link.backoff = Math.min(link.backoff * 2, 60_000)
      }
    }
    link.busy = false
  }
  function learn(value: Value, from: string) {
    if (seen.has(value)) return
    seen.add(value)
    for (const peer of neighbors) {
      if (peer === from) continue
      const link = links.get(peer) ?? { queue: [], busy: false, backoff: BASE_MS }
      links.set(peer, link)
      link.queue.push(value)
      if (!link.busy) void drain(peer, link)
    }
  }
  node.on('push', ({ values }, { src }) => {
    for (const value of values) learn(value, src)
    return { type: 'push_ok' }
  })
}
