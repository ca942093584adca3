/** Bug: replicates a remove by element instead of by tag, so it also deletes concurrent adds. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()
  /** Each peer's unacked operations, oldest first. */
  const outboxes = new Map<string, { number: number; kind: string; element: Element }[]>()
  const lastApplied = new Map<string, number>()
  let sequence = 0

  function replicate(kind: string, element: Element) {
    sequence++
    for (const peer of node.peers) {
      outboxes.set(peer, [...(outboxes.get(peer) ?? []), { number: sequence, kind, element }])
    }
  }

  node.on('add', ({ element }) => {
    elements.add(element)
    replicate('add', element)
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!elements.delete(element)) throw node.error(20, 'not in the set')
    replicate('remove', element)
    return { type: 'remove_ok' }
  })

  node.on('ops', ({ list }, { src }) => {
    for (const operation of list) {
      if (operation.number <= (lastApplied.get(src) ?? 0)) continue
      lastApplied.set(src, operation.number)
      if (operation.kind === 'add') elements.add(operation.element)
      else elements.delete(operation.element)
    }
    node.send(src, { type: 'done', upTo: lastApplied.get(src) ?? 0 })
  })

  node.on('done', ({ upTo }, { src }) => {
    outboxes.set(
      src,
      (outboxes.get(src) ?? []).filter((operation) => operation.number > upTo),
    )
  })

  node.every(100, () => {
    for (const [peer, list] of outboxes) if (list.length > 0) node.send(peer, { type: 'ops', list })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
