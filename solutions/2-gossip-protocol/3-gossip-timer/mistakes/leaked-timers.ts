/** Bug: `configure` starts a new timer without canceling the old one. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let fanout = 2

  function runRound() {
    const peers = node.peers
      .map((peer) => ({ peer, key: node.random() }))
      .sort((a, b) => a.key - b.key)
      .slice(0, fanout)
    for (const { peer } of peers) node.send(peer, { type: 'gossip_sync', messages: [...seen] })
  }

  node.every(200, runRound)

  node.on('configure', (body) => {
    fanout = body.fanout
    node.every(body.gossip_interval_ms, runRound)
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
