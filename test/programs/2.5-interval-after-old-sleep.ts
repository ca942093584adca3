// Bug: a new interval applies only after the pending sleep ends.
// Rule: Rounds follow the fanout and interval of the last configure.
// Run: configure(2, 60000), then 1 s later configure(2, 100) and keep broadcasting. No round runs for 59 s.
// Report: https://github.com/openvstorage/volumedriver/issues/212
import type { Node } from 'gossip-workbench'
import { createHash } from 'node:crypto'

type Value = number | string

const sha = (x: unknown) => createHash('sha256').update(JSON.stringify(x)).digest('hex').slice(0, 16)

function sample<T>(items: readonly T[], k: number): T[] {
  const pool = [...items]
  const out: T[] = []
  while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0])
  return out
}

const fingerprint = (x: unknown) => parseInt(sha(x).slice(0, 13), 16)
const xor = (a: number, b: number) => Number(BigInt(a) ^ BigInt(b))

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  let fanout = 2
  let interval = 200
  let received = 0
  let sent = 0
  let digest = 0
  function send(peer: string, body: { type: string; [field: string]: unknown }) {
    sent++
    node.send(peer, body)
  }
  function learn(value: Value) {
    if (seen.has(value)) return false
    seen.add(value)
    digest = xor(digest, fingerprint(value))
    return true
  }
  node.after(interval, round)
  function round() {
    for (const peer of sample(node.peers, fanout)) send(peer, { type: 'gossip_sync', digest })
    node.after(interval, round)
  }
  node.on('configure', (body) => {
    fanout = body.fanout
    interval = body.gossip_interval_ms
    return { type: 'configure_ok' }
  })
  node.on('broadcast', ({ message }) => {
    received++
    if (learn(message)) for (const peer of node.peers) send(peer, { type: 'push', values: [message] })
    return { type: 'broadcast_ok' }
  })
  node.on('gossip_sync', (body, { src }) => {
    if (body.digest !== digest) send(src, { type: 'push', values: [...seen] })
  })
  node.on('push', ({ values }) => {
    for (const value of values) learn(value)
  })
  node.on('gossip_stats', () => ({
    type: 'gossip_stats_ok',
    broadcasts_received: received,
    gossip_messages_sent: sent,
    messages_per_op: received ? sent / received : 0,
    unique_messages: seen.size,
  }))
}
