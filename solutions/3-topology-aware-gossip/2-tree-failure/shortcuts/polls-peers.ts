/** Sends acks but never waits for one. Instead of detecting a failure, each node reads all its peers every second. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<number | string>()
  const index = node.nodeIds.indexOf(node.id)
  const neighbors = [Math.floor((index - 1) / 2), 2 * index + 1, 2 * index + 2].flatMap(
    (i) => node.nodeIds[i] ?? [],
  )

  async function poll(peer: string) {
    const { messages } = await node.rpc(peer, { type: 'read' })
    for (const message of messages) seen.add(message)
  }

  node.every(1000, () => {
    for (const peer of node.peers) poll(peer).catch(() => {})
  })
  node.on('broadcast', ({ message }, { src }) => {
    if (neighbors.includes(src)) node.send(src, { type: 'broadcast_ack', message })
    const targets = seen.has(message) ? [] : neighbors.filter((id) => id !== src)
    seen.add(message)
    for (const id of targets) node.send(id, { type: 'broadcast', message })
    return { type: 'broadcast_ok' }
  })
  node.on('broadcast_ack', () => {})
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
