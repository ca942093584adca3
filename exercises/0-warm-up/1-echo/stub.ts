import type { Node } from 'gossip-workbench'

// This function runs once on every node. It registers a handler for each message type.
export default function (node: Node) {
  // A client sent { type: 'echo', echo: … }. Read the value from the first parameter, ({ echo }) => …, and
  // return the reply instead of throwing this error.
  node.on('echo', () => {
    throw node.error(10, 'Not written yet: reply with an "echo_ok" that contains the same value.')
  })
}
