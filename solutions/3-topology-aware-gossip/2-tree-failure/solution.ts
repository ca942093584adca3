import type { Node } from 'gossip-workbench'

type Value = number | string
type PeerMessages = { broadcast: { request: { origin?: string } } }

const ackTimeoutMs = 500
/** How long a value's origin waits for receipts before falling back to direct delivery. */
const receiptTimeoutMs = 1000

/**
 * Tree broadcast with a direct-delivery fallback, using two kinds of acknowledgment.
 *
 * A hop-by-hop ack shows only that the neighbor received the value: it may still crash before forwarding it.
 * So every node also sends an end-to-end receipt to the value's origin, which delivers directly to any node
 * whose receipt is missing. `check_acks` handles both timeouts.
 */
export default function (node: Node<'3.2', PeerMessages>) {
  const tree = buildTree(node.nodeIds)
  const neighbors = tree.get(node.id) ?? []
  const seen = new Set<Value>()
  /** Separate from `seen`, because a value learned through catch-up may still need forwarding. */
  const handled = new Set<Value>()
  /** For each value, the neighbors that haven't acked it and when it was sent to them. */
  const pendingAcks = new Map<Value, Map<string, number>>()
  const receipts = new Map<Value, { since: number; missing: Set<string> }>()
  let messageCount = 0
  let totalFailures = 0
  let directDeliveries = 0

  function forward(message: Value, origin: string, src: string) {
    if (handled.has(message)) return
    handled.add(message)
    seen.add(message)
    const since = node.now()
    const others = neighbors.filter((neighbor) => neighbor !== src)
    for (const neighbor of others) node.send(neighbor, { type: 'broadcast', message, origin })
    messageCount += others.length
    pendingAcks.set(message, new Map(others.map((neighbor) => [neighbor, since])))
    if (origin === node.id) receipts.set(message, { since, missing: new Set(node.peers) })
    else node.send(origin, { type: 'receipt_ack', message })
  }

  function sendDirectly(message: Value, origin: string, recipients: Iterable<string>): number {
    let sent = 0
    for (const dest of recipients) {
      if (dest === node.id) continue
      node.send(dest, { type: 'direct', message, origin })
      sent++
    }
    directDeliveries += sent
    return sent
  }

  const origins = new Map<Value, string>()

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message, origin = node.id }, { src }) => {
    // Ack duplicates too, or the sender will time out.
    if (node.nodeIds.includes(src)) node.send(src, { type: 'broadcast_ack', message })
    if (!origins.has(message)) origins.set(message, origin)
    forward(message, origin, src)
    return { type: 'broadcast_ok' }
  })

  // No forwarding: the sender delivers directly to every affected node.
  node.on('direct', ({ message, origin }) => {
    handled.add(message)
    seen.add(message)
    node.send(origin, { type: 'receipt_ack', message })
  })

  node.on('broadcast_ack', ({ message }, { src }) => {
    pendingAcks.get(message)?.delete(src)
  })

  node.on('receipt_ack', ({ message }, { src }) => {
    receipts.get(message)?.missing.delete(src)
  })

  node.on('check_acks', () => {
    const now = node.now()
    let timedOut = 0
    let directSent = 0
    for (const [message, unacked] of pendingAcks) {
      for (const [neighbor, sentAt] of unacked) {
        if (now - sentAt < ackTimeoutMs) continue
        unacked.delete(neighbor)
        timedOut++
        directSent += sendDirectly(
          message,
          origins.get(message) ?? node.id,
          nodesVia(tree, neighbor, node.id),
        )
      }
      if (unacked.size === 0) pendingAcks.delete(message)
    }
    for (const [message, { since, missing }] of receipts) {
      if (now - since < receiptTimeoutMs) continue
      receipts.delete(message)
      directSent += sendDirectly(message, node.id, missing)
    }
    totalFailures += timedOut
    const pending = [...pendingAcks.values()].reduce((sum, unacked) => sum + unacked.size, 0)
    return { type: 'check_acks_ok', pending, timed_out: timedOut, direct_sent: directSent }
  })

  node.on('failure_stats', () => ({
    type: 'failure_stats_ok',
    total_failures: totalFailures,
    direct_deliveries: directDeliveries,
  }))

  node.on('tree_info', () => ({
    type: 'tree_info_ok',
    neighbors,
    message_count: messageCount,
  }))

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

/** Returns the adjacency lists of a binary tree, where index i has children 2i + 1 and 2i + 2. */
function buildTree(ids: readonly string[]): Map<string, string[]> {
  const tree = new Map<string, string[]>(ids.map((id) => [id, []]))
  for (let index = 1; index < ids.length; index++) {
    const [child, parent] = [ids[index] as string, ids[Math.floor((index - 1) / 2)] as string]
    tree.get(child)?.push(parent)
    tree.get(parent)?.push(child)
  }
  return tree
}

/** Returns the nodes that `self` reaches through `neighbor`, including the neighbor. */
function nodesVia(tree: Map<string, string[]>, neighbor: string, self: string): Set<string> {
  const side = new Set([neighbor])
  // Breadth-first search: iterating over a Set also visits the items added along the way.
  for (const id of side) for (const next of tree.get(id) ?? []) if (next !== self) side.add(next)
  return side
}
