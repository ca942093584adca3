/** Bug: a truthiness check replaces 0, "", false and null with a default. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('echo', ({ echo }) => {
    return { type: 'echo_ok', echo: echo || 'nothing to echo' }
  })
}
