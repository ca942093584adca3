/** Walks through its peers in list order, starting after itself. */
import type { Node } from 'gossip-workbench'

export default function (node: Node<'2.3'>) {
  const seen = new Set<number | string>()
  let fanout = 2
  let turn = node.nodeIds.indexOf(node.id)
  let timer = node.every(200, runRound)

  function runRound() {
    for (let sent = 0; sent < Math.min(fanout, node.peers.length); sent++)
      node.send(node.peers[turn++ % node.peers.length] as string, { type: 'gossip_sync', values: [...seen] })
  }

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
  node.on('gossip_sync', ({ values }) => {
    for (const value of values) seen.add(value)
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
