/** Bug: acks have no sequence number, so a late or duplicate ack confirms the next batch, even if it was lost. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()
  const queued = new Map<string, Element[]>(node.peers.map((peer) => [peer, []]))
  const unacked = new Map<string, Element[]>()

  function learn(incoming: Element[], src: string) {
    const added = [...new Set(incoming)].filter((element) => !elements.has(element))
    for (const element of added) elements.add(element)
    for (const [peer, queue] of queued) if (peer !== src) queue.push(...added)
  }

  node.on('add', ({ element }, { src }) => {
    learn([element], src)
    return { type: 'add_ok' }
  })

  node.on('merge', (body, { src }) => {
    learn(body.elements, src)
    return { type: 'merge_ok' }
  })

  node.on('batch', (body, { src }) => {
    learn(body.elements, src)
    node.send(src, { type: 'ack' })
  })

  node.on('ack', (_, { src }) => {
    unacked.delete(src)
  })

  node.every(200, () => {
    for (const [peer, queue] of queued) {
      const batch = unacked.get(peer) ?? queue.splice(0)
      if (batch.length === 0) continue
      unacked.set(peer, batch)
      node.send(peer, { type: 'batch', elements: batch })
    }
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
