/** Sends each peer only the values that it hasn't acked, so a peer that restarts never gets them again. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const acked = new Map(node.peers.map((peer) => [peer, new Set<Value>()]))
  let fanout = 2
  let timer = node.every(200, runRound)

  function runRound() {
    const pool = [...node.peers]
    for (let left = Math.min(fanout, pool.length); left > 0; left--) {
      const [peer = ''] = pool.splice(Math.floor(node.random() * pool.length), 1)
      push(peer).catch(() => {})
    }
  }

  async function push(peer: string) {
    const messages = [...seen].filter((value) => !acked.get(peer)?.has(value))
    await node.rpc(peer, { type: 'gossip_sync', messages })
    for (const value of messages) acked.get(peer)?.add(value)
  }

  node.on('gossip_sync', ({ messages }) => {
    for (const value of messages) seen.add(value)
    return { type: 'gossip_sync_ok' }
  })

  node.on('configure', (body) => {
    fanout = body.fanout
    timer.cancel()
    timer = node.every(body.gossip_interval_ms, runRound)
    return { type: 'configure_ok' }
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
