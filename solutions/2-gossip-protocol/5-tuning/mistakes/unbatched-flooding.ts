/** Bug: floods every value without batching and acks every message, which exceeds the message budget. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let received = 0
  let sent = 0
  let neighbors: string[] = []
  let fanout = 2
  let timer = node.every(500, repair)

  function send(peer: string, messages: Value[]) {
    sent++
    node.rpc(peer, { type: 'gossip_sync', messages }).catch(() => {})
  }

  function spread(message: Value, from: string) {
    if (seen.has(message)) return
    seen.add(message)
    for (const neighbor of neighbors) if (neighbor !== from) send(neighbor, [message])
  }

  /** Pushes the full set to random peers to repair message loss. */
  function repair() {
    const pool = [...node.peers]
    for (let remaining = fanout; remaining > 0 && pool.length > 0; remaining--) {
      const [peer = ''] = pool.splice(Math.floor(node.random() * pool.length), 1)
      send(peer, [...seen])
    }
  }

  node.on('broadcast', ({ message }, { src }) => {
    received++
    spread(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('gossip_sync', ({ messages }: { messages: Value[] }, { src }) => {
    for (const message of messages) spread(message, src)
    return { type: 'gossip_ok' }
  })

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

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
