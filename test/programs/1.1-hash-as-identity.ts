// Bug: duplicates are recognized by a 32-bit hash alone.
// Rule: Every value reaches every node.
// Run: broadcast "order-1129599" and "order-1732382" at n1. They share a hash, so the second is acknowledged and
// dropped.
// Report: https://github.com/scylladb/scylladb/pull/21996
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  const buckets = new Map<number, Value[]>()
  const values: Value[] = []
  function token(value: Value) {
    const text = JSON.stringify(value)
    let h = 0x811c9dc5
    for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 16777619)
    return h
  }
  function learn(message: Value, from: string) {
    const id = token(message)
    const bucket = buckets.get(id) ?? []
    if (bucket.length > 0) return
    buckets.set(id, [...bucket, message])
    values.push(message)
    for (const peer of neighbors) if (peer !== from) node.send(peer, { type: 'broadcast', message })
  }
  node.on('read', () => ({ type: 'read_ok', messages: values }))
  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })
}
