import type { Node } from '../../lib/simulator/node/api.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'

/** Handles `topology`, `broadcast` and `read`, and returns the node's set of values. */
export function installBroadcastHandlers(
  node: Node,
  onNewValue: (message: Value, src: string) => void = () => {},
): Set<Value> {
  const seen = new Set<Value>()
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      onNewValue(message, src)
    }
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  return seen
}

export function storeOnlyProgram(node: Node): void {
  installBroadcastHandlers(node)
}

/** Floods each new value, with no retries. */
export function sendOnceProgram(node: Node): void {
  installBroadcastHandlers(node, (message, src) => {
    for (const peer of node.peers) if (peer !== src) node.send(peer, { type: 'broadcast', message })
  })
}

/** Sends every peer a `note` on each `go` request. */
export function noteSender(node: Node): void {
  node.on('go', () => {
    for (const peer of node.peers) node.send(peer, { type: 'note' })
    return { type: 'go_ok' }
  })
  node.on('note', () => {})
}
