/** Bug: removes the sender after sampling, so it sometimes forwards to one peer too few. */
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
    for (const peer of shuffle(node.peers).slice(0, fanout)) {
      if (peer === src) continue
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

  function shuffle(list: readonly string[]): string[] {
    const copy = [...list]
    for (let last = copy.length - 1; last > 0; last--) {
      const other = Math.floor(node.random() * (last + 1))
      ;[copy[last], copy[other]] = [copy[other] as string, copy[last] as string]
    }
    return copy
  }
}
