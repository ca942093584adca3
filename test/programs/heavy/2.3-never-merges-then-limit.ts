// Heavy: each round nests the previous payloads as history, so it passes 1 MB late. Buggy: received values are never stored.
export default function (node: any) {
  const seen = new Set<any>()
  let k = 2,
    history = 'x'
  let timer = node.every(200, round)
  function round() {
    const ps = [...node.peers]
    history += history.slice(0, Math.ceil(history.length * 0.535))
    for (let i = 0; i < k && ps.length; i++)
      node.send(ps.splice(Math.floor(node.random() * ps.length), 1)[0], {
        type: 'gossip_sync',
        values: [...seen],
        history,
      })
  }
  node.on('configure', (b: any) => {
    k = b.fanout
    timer.cancel()
    timer = node.every(b.gossip_interval_ms, round)
    return { type: 'configure_ok' }
  })
  node.on('broadcast', ({ message }: any) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('gossip_sync', () => {})
}
