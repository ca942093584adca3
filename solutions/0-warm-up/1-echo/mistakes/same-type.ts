/** Bug: returns the request body unchanged, so the reply has type `echo` instead of `echo_ok`. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('echo', (body) => body)
}
