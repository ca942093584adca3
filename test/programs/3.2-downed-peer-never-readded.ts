// Bug: giving up on a delivery removes the peer from ack tracking for good.
// Rule: Every live node gets each new value within 2 s, despite failures.
// Run: 7 nodes in order. n4 crashes, n1 broadcasts "a", and n4 restarts 70 s later. Then its parent n2 crashes,
// and n1 broadcasts "b". n4 never gets "b".
// Report: https://github.com/hector-client/hector/issues/394
import type { Node } from 'gossip-workbench'
import { createHash } from 'node:crypto'

type Value = number | string

const sha = (x: unknown) => createHash('sha256').update(JSON.stringify(x)).digest('hex').slice(0, 16)

export default function (node: Node) {
  node.on('topology', () => ({ type: 'topology_ok' }))
  const me = node.nodeIds.indexOf(node.id)
  const neighbors = [(me - 1) >> 1, 2 * me + 1, 2 * me + 2].map((i) => node.nodeIds[i]).filter(Boolean)
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  const store = new Map<string, Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...store.values()] }))
  // For each peer, the IDs of our values that it hasn't acked, and when we sent them.
  const unacked = new Map(node.peers.map((p) => [p, new Map<string, number>()]))
  const GIVE_UP_MS = 60_000
  node.on('broadcast', ({ message, origin }, { src }) => {
    const id = sha(message)
    if (!store.has(id)) {
      store.set(id, message)
      for (const peer of neighbors)
        if (peer !== src) node.send(peer, { type: 'broadcast', message, origin: origin ?? node.id })
      if (!origin) for (const waiting of unacked.values()) waiting.set(id, performance.now())
    }
    if (origin && origin !== node.id) node.send(origin, { type: 'broadcast_ack', message })
    return { type: 'broadcast_ok' }
  })
  node.on('broadcast_ack', ({ message }, { src }) => {
    const waiting = unacked.get(src)
    const id = sha(message)
    if (!waiting?.has(id)) return
    waiting.delete(id)
  })
  node.every(400, () => {
    for (const [peer, waiting] of unacked) {
      const ids: string[] = []
      for (const [id, at] of waiting) {
        const age = performance.now() - at
        if (age > GIVE_UP_MS) unacked.delete(peer)
        else if (age >= 400) ids.push(id)
      }
      if (ids.length) node.send(peer, { type: 'offer', ids })
    }
  })
  node.on('offer', ({ ids }: { ids: string[] }, { src }) => {
    node.send(src, { type: 'status', have: ids.filter((i) => store.has(i)), want: ids.filter((i) => !store.has(i)) })
  })
  node.on('status', ({ have, want }, { src }) => {
    for (const id of have) unacked.get(src)?.delete(id)
    for (const id of want) if (store.has(id)) node.send(src, { type: 'direct', message: store.get(id) })
  })
  node.on('direct', ({ message }, { src }) => {
    store.set(sha(message), message)
    node.send(src, { type: 'broadcast_ack', message })
  })
}
