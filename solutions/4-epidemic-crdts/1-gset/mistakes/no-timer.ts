/** Bug: gossips only when the set grows, so losses after the last write are never repaired. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()

  function merge(others: Element[]) {
    const before = elements.size
    for (const element of others) elements.add(element)
    const count = elements.size - before
    if (count > 0) for (const peer of node.peers) node.send(peer, { type: 'merge', elements: [...elements] })
    return count
  }

  node.on('add', ({ element }) => {
    merge([element])
    return { type: 'add_ok' }
  })

  node.on('merge', ({ elements: others }) => ({ type: 'merge_ok', new_count: merge(others) }))

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
