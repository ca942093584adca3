/** Bug: `configure` stores the new interval but doesn't restart the timer. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const settings = { fanout: 2, gossip_interval_ms: 200 }

  function runRound() {
    const pool = [...node.peers]
    const peers: string[] = []
    while (peers.length < settings.fanout && pool.length > 0) {
      peers.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
    }
    for (const peer of peers) node.send(peer, { type: 'gossip_sync', messages: [...seen] })
  }

  node.every(settings.gossip_interval_ms, runRound)

  node.on('configure', ({ fanout, gossip_interval_ms }) => {
    Object.assign(settings, { fanout, gossip_interval_ms })
    return { type: 'configure_ok' }
  })

  node.on('gossip_sync', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
