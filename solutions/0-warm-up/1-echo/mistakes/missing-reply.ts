/** Bug: the handler builds the reply but doesn't return it, so the client times out. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const buildReply = (echo: unknown) => ({ type: 'echo_ok', echo })

  node.on('echo', ({ echo }) => {
    buildReply(echo)
  })
}
