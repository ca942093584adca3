import type { Node } from 'gossip-workbench'

export default function (node: Node<'NUMBER'>) {
  node.on('hello', () => ({ type: 'hello_ok', node: node.id }))
}
