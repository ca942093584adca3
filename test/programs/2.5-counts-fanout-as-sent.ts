import type { Node } from 'gossip-workbench'
function shuffle(items) {
  const a = [...items]
  for (let i = a.length - 1; i > 0; i--) {
    const j = Math.floor(Math.random() * (i + 1))
    ;[a[i], a[j]] = [a[j], a[i]]
  }
  return a
}
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  let received = 0, sent = 0
  node.on('broadcast', ({ message }) => {
    received++
    if (!seen.has(message)) {
      seen.add(message)
      for (const peer of node.peers) { sent++; node.send(peer, { type: 'direct', message }) }
    }
    return { type: 'broadcast_ok' }
  })
  node.on('direct', ({ message }) => { seen.add(message) })
  node.on('gossip_stats', () => ({ type: 'gossip_stats_ok', broadcasts_received: received, gossip_messages_sent: sent, messages_per_op: received ? sent / received : 0, unique_messages: seen.size }))
  function merge(values) { for (const v of values) seen.add(v) }
  let fanout = 2, interval = 400
  let timer = node.after(interval, round)
  function round() {
    timer = node.after(interval, round)
    sent += fanout
    for (const peer of shuffle(node.peers).slice(0, fanout))
      node.rpc(peer, { type: 'gossip_sync', values: [...seen] }).then(r => merge(r.values), () => {})
  }
  node.on('gossip_sync', ({ values }) => { merge(values); return { type: 'gossip_sync_ok', values: [...seen] } })
  node.on('configure', body => {
    fanout = body.fanout
    interval = body.gossip_interval_ms
    timer.cancel()
    timer = node.after(interval, round)
    return { type: 'configure_ok' }
  })
}
