// Tests that a program may use its clock during startup.
import type { Node } from 'gossip-workbench'

type Value = number | string
type PeerMessages = { broadcast: { request: { origin?: string } } }

/** Far longer than a value and its ack take, so that the fallback runs only after a failure. */


/**
 * Tree broadcast with end-to-end acks. An ack from a neighbor wouldn't show that the neighbor forwarded the value,
 * so every node acks to the value's origin. The origin then knows exactly which nodes lack the value, and sends it
 * to them directly. The price is n − 1 acks per value, all at the origin, which in a large cluster is ack implosion.
 */
export default function (node: Node<'3.2', PeerMessages>) {
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const seen = new Set<Value>()
  /** For each value that started here, the nodes that haven't acked it. */
  const unacked = new Map<Value, Set<string>>()

  let ackTimeoutMs = 500
  node.on('ping', () => ({ type: 'pong' }))
  const t0 = performance.now()
  if (neighbors[0]) node.rpc(neighbors[0], { type: 'ping' }).then(() => { ackTimeoutMs = Math.min(500, 25 * (performance.now() - t0)) }, () => {})
  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message, origin = node.id }, { src }) => {
    if (origin !== node.id) node.send(origin, { type: 'broadcast_ack', message })
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of neighbors) {
        if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message, origin })
      }
      if (origin === node.id) awaitAcks(message)
    }
    return { type: 'broadcast_ok' }
  })

  function awaitAcks(message: Value) {
    const missing = new Set(node.peers)
    unacked.set(message, missing)
    node.after(ackTimeoutMs, () => {
      unacked.delete(message)
      for (const peer of missing) node.send(peer, { type: 'direct', message })
    })
  }

  node.on('broadcast_ack', ({ message }, { src }) => {
    unacked.get(message)?.delete(src)
  })

  // No forwarding: every node that missed the value gets its own copy.
  node.on('direct', ({ message }) => {
    seen.add(message)
  })

  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))

  // This may be a restart after a crash, so fetch any missed values from the neighbors.
  node.on('catch_up', () => ({ type: 'catch_up_ok', messages: [...seen] }))
  for (const neighbor of neighbors) {
    node.rpc(neighbor, { type: 'catch_up' }).then(
      ({ messages }) => {
        for (const message of messages) seen.add(message)
      },
      () => {}, // That neighbor is down. Rely on the others.
    )
  }
}

/** A binary tree, where index i has children 2i + 1 and 2i + 2. */
function neighborsOf(ids: readonly string[], id: string): string[] {
  const index = ids.indexOf(id)
  return [Math.floor((index - 1) / 2), 2 * index + 1, 2 * index + 2].flatMap((i) => ids[i] ?? [])
}
