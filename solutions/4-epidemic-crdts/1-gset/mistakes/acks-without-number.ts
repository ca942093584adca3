import type { Node } from 'gossip-workbench'

type Element = number | string

/**
 * Wrong: a batch is sent until it's acknowledged, but the ack doesn't say which batch it means. One that comes late or
 * twice confirms the next batch, which may have been lost.
 */
export default function (node: Node) {
  const elements = new Set<Element>()
  const queued = new Map<string, Element[]>(node.peers.map((peer) => [peer, []]))
  const unconfirmed = new Map<string, Element[]>()

  function learn(list: Element[], src: string): number {
    const news = [...new Set(list)].filter((element) => !elements.has(element))
    for (const element of news) elements.add(element)
    for (const [peer, queue] of queued) if (peer !== src) queue.push(...news)
    return news.length
  }

  node.on('add', ({ element }, { src }) => {
    learn([element], src)
    return { type: 'add_ok' }
  })

  node.on('merge', (body, { src }) => ({ type: 'merge_ok', new_count: learn(body.elements, src) }))

  node.on('batch', (body, { src }) => {
    learn(body.elements, src)
    node.send(src, { type: 'ack' })
  })

  node.on('ack', (_, { src }) => {
    unconfirmed.delete(src)
  })

  node.every(200, () => {
    for (const [peer, queue] of queued) {
      const batch = unconfirmed.get(peer) ?? queue.splice(0)
      if (batch.length === 0) continue
      unconfirmed.set(peer, batch)
      node.send(peer, { type: 'batch', elements: batch })
    }
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
