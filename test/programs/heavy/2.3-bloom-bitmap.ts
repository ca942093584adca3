// Heavy: once it has 100 values, a node attaches a 1.2 MB Bloom bitmap (as a string) to each 10th round. Correct.
export default function (node: any) {
  const seen = new Set<any>()
  let k = 2,
    n = 0
  let timer = node.every(200, round)
  function round() {
    const ps = [...node.peers]
    const bloom = seen.size >= 100 && n++ % 10 === 0 ? '0'.repeat(1_200_000) : undefined
    for (let i = 0; i < k && ps.length; i++)
      node.send(ps.splice(Math.floor(node.random() * ps.length), 1)[0], {
        type: 'gossip_sync',
        values: [...seen],
        bloom,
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
  node.on('gossip_sync', ({ values }: any) => {
    for (const v of values) seen.add(v)
  })
}
