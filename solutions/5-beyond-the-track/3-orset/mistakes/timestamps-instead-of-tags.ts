/** Bug: resolves adds and removes by last-writer-wins, so clock skew decides the result. */
import type { Node } from 'gossip-workbench'

type Element = number | string
type Register = { isPresent: boolean; ts: number }

export default function (node: Node) {
  const registers = new Map<Element, Register>()
  const contains = (element: Element) => registers.get(element)?.isPresent === true
  const merge = (element: Element, register: Register) => {
    if (register.ts > (registers.get(element)?.ts ?? 0)) registers.set(element, register)
  }

  node.on('add', ({ element }) => {
    merge(element, { isPresent: true, ts: node.now() })
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!contains(element)) throw node.error(20, 'not in the set')
    merge(element, { isPresent: false, ts: node.now() })
    return { type: 'remove_ok' }
  })

  node.on('state', ({ entries }) => {
    for (const [element, register] of entries) merge(element, register)
  })

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'state', entries: [...registers] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...registers.keys()].filter(contains) }))
}
