/** Bug: concurrent requests share one variable, so a delayed reply carries the latest request's value. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let lastValue: unknown

  node.on('echo', ({ echo }, message) => {
    lastValue = echo
    node.after(20, () => node.reply(message, { type: 'echo_ok', echo: lastValue }))
  })
}
