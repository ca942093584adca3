import type { Node } from 'gossip-workbench'

type Element = number | string

class GSet {
  private items = new Set<Element>()
  version = 0

  union(elements: readonly Element[]): void {
    let changed = false
    for (const element of elements) {
      changed = !this.items.has(element)
      this.items.add(element)
    }
    if (changed) this.version++
  }

  toArray(): Element[] {
    return [...this.items]
  }
}

export default function (node: Node<'4.1'>) {
  const set = new GSet()
  const confirmed = new Map<string, number>()

  node.every(300, () => {
    for (const peer of node.peers) {
      if ((confirmed.get(peer) ?? 0) >= set.version) continue
      node.send(peer, { type: 'snapshot', elements: set.toArray(), version: set.version })
    }
  })

  node.on('snapshot', ({ elements, version }, { src }) => {
    set.union(elements)
    node.send(src, { type: 'confirm', version })
  })

  node.on('confirm', ({ version }, { src }) => {
    confirmed.set(src, Math.max(version, confirmed.get(src) ?? 0))
  })

  node.on('add', ({ element }) => {
    set.union([element])
    return { type: 'add_ok' }
  })

  node.on('merge', ({ elements }) => {
    set.union(elements)
    return { type: 'merge_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', elements: set.toArray() }))
}
