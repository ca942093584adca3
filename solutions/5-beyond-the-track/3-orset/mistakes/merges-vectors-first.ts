/** Bug: merges the version vectors before the elements, so every new remote add looks already removed. */
import type { Node } from 'gossip-workbench'

type Element = number | string
type Dots = { [node: string]: number }

export default function (node: Node) {
  let elements = new Map<Element, Dots>()
  let seen: Dots = {}

  node.on('add', ({ element }) => {
    const counter = (seen[node.id] ?? 0) + 1
    seen = { ...seen, [node.id]: counter }
    elements.set(element, { [node.id]: counter })
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!elements.delete(element)) throw node.error(20, 'not in the set')
    return { type: 'remove_ok' }
  })

  node.on('state', (remote: { elements: [Element, Dots][]; seen: Dots }) => {
    for (const [id, counter] of Object.entries(remote.seen)) {
      seen = { ...seen, [id]: Math.max(seen[id] ?? 0, counter) }
    }
    const remoteElements = new Map(remote.elements)
    const merged = new Map<Element, Dots>()
    for (const element of new Set([...elements.keys(), ...remoteElements.keys()])) {
      const [localDots, remoteDots] = [elements.get(element) ?? {}, remoteElements.get(element) ?? {}]
      const liveDots: Dots = {}
      for (const [id, counter] of Object.entries(localDots)) {
        if (remoteDots[id] === counter || counter > (remote.seen[id] ?? 0)) liveDots[id] = counter
      }
      for (const [id, counter] of Object.entries(remoteDots)) {
        if (counter > (seen[id] ?? 0)) liveDots[id] = counter
      }
      if (Object.keys(liveDots).length > 0) merged.set(element, liveDots)
    }
    elements = merged
  })

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'state', elements: [...elements], seen })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements.keys()] }))
}
