/** Bug: serializes non-string values before replying, so they arrive JSON-encoded twice. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  node.on('echo', ({ echo }) => {
    const text = typeof echo === 'string' ? echo : JSON.stringify(echo)
    node.log('echoing', text)
    return { type: 'echo_ok', echo: text }
  })
}
