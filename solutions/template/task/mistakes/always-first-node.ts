/** Bug: replies with the first node's ID instead of its own. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('hello', () => ({ type: 'hello_ok', node: node.nodeIds[0] }))
}
