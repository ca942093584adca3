import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => { neighbors = topology[node.id]; return { type: 'topology_ok' } })
  node.on('broadcast', ({ message }, { src }) => { learn(message, src); return { type: 'broadcast_ok' } })
  let maxBatch = 10, maxDelay = 50
  const buffers = {}, timers = {}
  node.on('configure', body => { maxBatch = body.max_batch; maxDelay = body.max_delay_ms; return { type: 'configure_ok' } })
  function flush(peer) {
    timers[peer]?.cancel()
    delete timers[peer]
    node.send(peer, { type: 'batch', messages: buffers[peer].splice(0, maxBatch) })
  }
  function learn(value, from) {
    if (seen.has(value)) return
    seen.add(value)
    for (const peer of neighbors) {
      if (peer === from) continue
      const buffer = (buffers[peer] ??= [])
      buffer.push(value)
      if (buffer.length === 1) timers[peer] = node.after(maxDelay, () => flush(peer))
      else if (buffer.length >= maxBatch) flush(peer)
    }
  }
  node.on('batch', ({ messages }, { src }) => { for (const v of messages) learn(v, src) })
}
