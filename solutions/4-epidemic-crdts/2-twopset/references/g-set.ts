import type { Node } from 'gossip-workbench'

type Element = number | string

const gossipIntervalMs = 200

/** A grow-only set (G-Set). It rejects `remove` as unsupported. */
export default function (node: Node) {
  const added = new Set<Element>()

  node.on('add', ({ element }) => {
    added.add(element)
    return { type: 'add_ok' }
  })

  node.on('remove', () => {
    throw node.error(10, 'a grow-only set does not support remove')
  })

  node.on('state', ({ elements }) => {
    for (const element of elements) added.add(element)
  })

  node.every(gossipIntervalMs, () => {
    for (const peer of node.peers) node.send(peer, { type: 'state', elements: [...added] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...added] }))
}
