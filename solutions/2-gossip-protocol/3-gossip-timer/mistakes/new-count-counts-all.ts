/** Bug: `new_count` includes values that the node already had. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let fanout = 2
  let timer = node.every(200, tick)

  function tick() {
    runRound()
  }

  function runRound(): number {
    const pool = [...node.peers]
    const picked: string[] = []
    while (picked.length < fanout && pool.length > 0) {
      picked.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
    }
    for (const peer of picked) node.send(peer, { type: 'gossip_sync', messages: [...seen] })
    return picked.length
  }

  node.on('configure', (body) => {
    fanout = body.fanout
    timer.cancel()
    timer = node.every(body.gossip_interval_ms, tick)
    return { type: 'configure_ok' }
  })

  node.on('gossip_round', () => {
    return { type: 'gossip_round_ok', peers_contacted: runRound(), messages_sent: seen.size }
  })

  node.on('gossip_sync', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
    return { type: 'gossip_sync_ok', new_count: messages.length }
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
