/** Bug: `messages_per_op` is 0 / 0 before the first broadcast, and JSON can't represent NaN. */
import { createHash } from 'node:crypto'
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let received = 0
  let sent = 0
  const hub = node.nodeIds[0] ?? node.id
  let buffer: Value[] = []
  let digest = 0
  let fanout = 1
  let timer = node.every(1000, repair)
  node.every(150, flush)

  function send(peer: string, type: string, messages: Value[]) {
    sent++
    node.send(peer, { type, messages })
  }

  function receive(messages: Value[]) {
    for (const message of messages) {
      if (seen.has(message)) continue
      seen.add(message)
      digest = (digest + hash(message)) | 0
      if (node.id === hub) buffer.push(message)
    }
  }

  function flush() {
    if (buffer.length === 0) return
    for (const peer of node.peers) send(peer, 'down', buffer)
    buffer = []
  }

  /** Compares digests with peers, and exchanges values on a mismatch. */
  function repair() {
    const pool = node.peers.filter((peer) => peer !== hub)
    const peers = node.id === hub ? [] : [hub]
    while (peers.length < fanout && pool.length > 0) {
      peers.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
    }
    for (const peer of peers) {
      sent++
      node.rpc(peer, { type: 'gossip_sync', hash: digest }).then(
        ({ messages = [] }: { messages?: Value[] }) => {
          receive(messages)
          const remoteValues = new Set(messages)
          const missing = [...seen].filter((message) => !remoteValues.has(message))
          if (messages.length > 0 && missing.length > 0) send(peer, 'up', missing)
        },
        () => {},
      )
    }
  }

  node.on('gossip_sync', (body) => {
    return body.hash === digest ? { type: 'gossip_sync_ok' } : { type: 'gossip_sync_ok', messages: [...seen] }
  })

  node.on('broadcast', ({ message }) => {
    received++
    receive([message])
    if (node.id !== hub) send(hub, 'up', [message])
    return { type: 'broadcast_ok' }
  })

  node.on('up', ({ messages }) => receive(messages))
  node.on('down', ({ messages }) => receive(messages))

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
    messages_per_op: sent / received,
    unique_messages: seen.size,
  }))

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

/** A 32-bit hash. Summing these gives an order-independent digest of a set. */
function hash(value: Value): number {
  return createHash('sha256').update(JSON.stringify(value)).digest().readInt32BE()
}
