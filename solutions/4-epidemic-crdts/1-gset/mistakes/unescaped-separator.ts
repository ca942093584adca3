/** Bug: gossips the strings as one comma-separated list, which splits a string that has a comma. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()

  function add(element: Element) {
    elements.add(element)
  }

  node.on('add', ({ element }) => {
    add(element)
    return { type: 'add_ok' }
  })

  node.on('merge', ({ elements: others }) => {
    for (const element of others) add(element)
    return { type: 'merge_ok' }
  })

  node.on('gossip', ({ numbers, strings }) => {
    for (const element of [...numbers, ...strings.split(',').slice(0, -1)]) add(element)
  })

  node.every(200, () => {
    const numbers = [...elements].filter((element) => typeof element === 'number')
    const strings = [...elements].filter((element) => typeof element === 'string')
    for (const peer of node.peers)
      node.send(peer, { type: 'gossip', numbers, strings: strings.map((text) => `${text},`).join('') })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
