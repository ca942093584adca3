/** Bug: the reply has no `in_reply_to`, so the client can't match it to its request. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('echo', ({ echo }, { src }) => {
    node.send(src, { type: 'echo_ok', echo })
  })
}
