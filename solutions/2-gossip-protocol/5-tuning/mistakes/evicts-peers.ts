/** Bug: stops syncing with a peer permanently after a single timeout. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const hub = node.nodeIds[0] ?? node.id
  const seen = new Set<Value>()
  const unresponsive = new Set<string>()
  let received = 0
  let sent = 0
  let fanout = 1
  let buffer: Value[] = []
  let timer = node.every(500, repair)

  function send(peer: string, type: string, messages: Value[]) {
    sent++
    node.send(peer, { type, messages })
  }

  function receive(messages: Value[]) {
    for (const message of messages) {
      if (seen.has(message)) continue
      seen.add(message)
      if (node.id === hub) buffer.push(message)
    }
  }

  node.every(150, () => {
    if (buffer.length === 0) return
    for (const peer of node.peers) send(peer, 'down', buffer)
    buffer = []
  })

  function repair() {
    const pool = node.peers.filter((peer) => !unresponsive.has(peer))
    for (let remaining = fanout; remaining > 0 && pool.length > 0; remaining--) {
      const [peer = ''] = pool.splice(Math.floor(node.random() * pool.length), 1)
      compare(peer).catch(() => unresponsive.add(peer))
    }
  }

  async function compare(peer: string) {
    sent++
    const { missing } = await node.rpc(peer, { type: 'gossip_sync', messages: [...seen] })
    receive(missing)
  }

  node.on('gossip_sync', ({ messages }: { messages: Value[] }) => {
    const remoteValues = new Set(messages)
    receive(messages)
    return { type: 'gossip_sync_ok', missing: [...seen].filter((message) => !remoteValues.has(message)) }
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
    messages_per_op: received === 0 ? 0 : sent / received,
    unique_messages: seen.size,
  }))

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
