/** Bug: samples with replacement, so it can pick the same peer twice. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<number | string>()
  let fanout = 2

  node.on('configure', (body) => {
    fanout = body.fanout
    return { type: 'configure_ok' }
  })

  function storeAndForward(message: number | string, src: string) {
    seen.add(message)
    const candidates = node.peers.filter((peer) => peer !== src)
    for (let i = 0; i < Math.min(fanout, candidates.length); i++) {
      const peer = candidates[Math.floor(node.random() * candidates.length)] as string
      node.send(peer, { type: 'gossip', message })
    }
  }

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) storeAndForward(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('gossip', ({ message }, { src }) => {
    if (!seen.has(message)) storeAndForward(message, src)
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
