/** Bug: assumes that each character of a string fits in one byte. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()
  const toByte = (character: string) => String.fromCharCode(character.charCodeAt(0) & 0xff)

  function add(element: Element) {
    elements.add(typeof element === 'string' ? element.split('').map(toByte).join('') : element)
  }

  node.on('add', ({ element }) => {
    add(element)
    return { type: 'add_ok' }
  })

  node.on('merge', ({ elements: others }) => {
    for (const element of others) add(element)
    return { type: 'merge_ok' }
  })

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'merge', elements: [...elements] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
