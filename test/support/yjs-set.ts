/** A solution to task 4.1 that depends on a real npm package. */
export const yjsSet = `import type { Node } from 'gossip-workbench'
import * as Y from 'yjs'

const encode = (bytes: Uint8Array) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
const decode = (text: string) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0))

export default function (node: Node<'4.1'>) {
  const doc = new Y.Doc()
  const set = doc.getMap<number | string>('elements')

  function add(element: number | string) {
    // JSON keeps 7 and "7" apart.
    const key = JSON.stringify(element)
    if (!set.has(key)) set.set(key, element)
  }

  node.on('add', ({ element }) => {
    add(element)
    return { type: 'add_ok' }
  })
  node.on('merge', ({ elements }) => {
    for (const element of elements) add(element)
    return { type: 'merge_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...set.values()] }))

  // Anti-entropy: send a state vector, and get back the updates that it doesn't cover.
  node.every(200, () => {
    const vector = encode(Y.encodeStateVector(doc))
    for (const peer of node.peers) node.send(peer, { type: 'pull', vector })
  })
  node.on('pull', ({ vector }, { src }) => {
    node.send(src, { type: 'update', update: encode(Y.encodeStateAsUpdate(doc, decode(vector))) })
  })
  node.on('update', ({ update }) => Y.applyUpdate(doc, decode(update)))
}
`
