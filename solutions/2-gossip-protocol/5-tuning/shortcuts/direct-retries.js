/** Sends each value to every peer until it's acked. It has no rounds to tune, and its retries pile up in a partition. */
export default function (node) {
  const seen = new Set()
  let received = 0
  let sent = 0

  function push(peer, message) {
    sent++
    node.rpc(peer, { type: 'push', message }).catch(() => push(peer, message))
  }

  node.on('broadcast', ({ message }) => {
    received++
    seen.add(message)
    for (const peer of node.peers) push(peer, message)
    return { type: 'broadcast_ok' }
  })
  node.on('push', ({ message }) => {
    seen.add(message)
    return { type: 'push_ok' }
  })
  node.on('gossip_stats', () => ({
    type: 'gossip_stats_ok',
    broadcasts_received: received,
    gossip_messages_sent: sent,
    messages_per_op: received === 0 ? 0 : sent / received,
    unique_messages: seen.size,
  }))
  node.on('configure', () => ({ type: 'configure_ok' }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
