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

/** Never replies to a broadcast. */
export function ignoresBroadcasts(node: Node): void {
  installBroadcastHandlers(node)
  node.on('broadcast', () => {})
}

/** Sends its full state to every neighbor at each interval. Without a topology, every peer is a neighbor. */
export const createFullStateProgram =
  (intervalMs: number, { isStaggered = false } = {}) =>
  (node: Node) => {
    const seen = installBroadcastHandlers(node)
    let neighbors = node.peers
    node.on('topology', ({ topology }) => {
      neighbors = topology[node.id] ?? []
      return { type: 'topology_ok' }
    })
    node.on('gossip', ({ messages }) => {
      for (const message of messages) seen.add(message)
    })
    const gossip = () => {
      for (const peer of neighbors) node.send(peer, { type: 'gossip', messages: [...seen] })
    }
    if (isStaggered) node.after(intervalMs * node.random(), () => void node.every(intervalMs, gossip))
    else node.every(intervalMs, gossip)
  }

/** Sends each client's value to every peer inside a string. */
export function encodesValues(node: Node): void {
  const seen = installBroadcastHandlers(node, (message) => {
    for (const peer of node.peers) node.send(peer, { type: 'encoded', text: `=${message}` })
  })
  node.on('encoded', ({ text }) => void seen.add(Number(text.slice(1))))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: node.peers }))
}
