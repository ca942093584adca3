/** A G-Set of adds. It converges, but its state and its messages grow with every add. */
import type { Node } from 'gossip-workbench'

export default function (node: Node<'5.5'>) {
  const adds = new Map<string, number>()
  let sequence = 0

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'sync', adds: [...adds] })
  })
  node.on('sync', (body) => {
    for (const [id, delta] of body.adds) adds.set(id, delta)
  })
  node.on('add', ({ delta }) => {
    adds.set(`${node.id}-${sequence++}`, delta)
    return { type: 'add_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', value: [...adds.values()].reduce((a, b) => a + b, 0) }))
}
