import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set()
  const boot = node.random()
  const boots = new Map()
  const acked = new Map(node.peers.map((peer) => [peer, 0]))
  const resyncedSize = new Map()
  let peers = node.peers
  let fanout = 2
  let timer = node.every(200, round)

  function round() {
    const shuffled = peers.map((peer) => [node.random(), peer]).sort((a, b) => a[0] - b[0])
    for (const [, peer] of shuffled.slice(0, fanout)) {
      const size = seen.size
      node.rpc(peer, { type: 'gossip_sync', boot, values: [...seen].slice(acked.get(peer)) }).then(
        (reply) => {
          acked.set(peer, size)
          merge(peer, reply)
        },
        () => {},
      )
    }
  }

  function merge(peer, { boot, values }) {
    for (const value of values) seen.add(value)
    if (boots.get(peer) === boot) return
    const isRestart = boots.has(peer)
    boots.set(peer, boot)
    // The bug: a restarted peer gets the whole set only if the set has grown since its last restart.
    if (!isRestart || resyncedSize.get(peer) === seen.size) return
    resyncedSize.set(peer, seen.size)
    acked.set(peer, 0)
    node.after(50, () => acked.set(peer, 0))
  }

  node.on('gossip_sync', (body, { src }) => {
    merge(src, body)
    return { type: 'gossip_sync_ok', boot, values: [...seen].slice(acked.get(src)) }
  })
  node.on('configure', (body) => {
    fanout = body.fanout
    timer.cancel()
    timer = node.every(body.gossip_interval_ms, round)
    return { type: 'configure_ok' }
  })
  node.on('topology', ({ topology }) => {
    peers = topology[node.id]
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
