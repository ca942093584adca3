/** Bug: premature ack. A node acks on receipt, but the sender assumes the whole subtree has the value. */
import type { Node } from 'gossip-workbench'

type Value = number | string
type Forward = { since: number; unacked: Set<string> }

export default function (node: Node) {
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const seen = new Set<Value>()
  const pendingAcks = new Map<Value, Forward>()
  let failures = 0
  let directCount = 0
  let forwarded = 0

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    if (neighbors.includes(src)) node.send(src, { type: 'broadcast_ack', message })
    if (seen.has(message)) return { type: 'broadcast_ok' }
    seen.add(message)
    const unacked = new Set(neighbors.filter((id) => id !== src))
    for (const id of unacked) node.send(id, { type: 'broadcast', message })
    forwarded += unacked.size
    pendingAcks.set(message, { since: node.now(), unacked })
    return { type: 'broadcast_ok' }
  })

  node.on('broadcast_ack', ({ message }, { src }) => {
    pendingAcks.get(message)?.unacked.delete(src)
  })

  node.on('direct', ({ message }) => {
    seen.add(message)
  })

  node.on('check_acks', () => {
    let timedOut = 0
    let sent = 0
    for (const [message, { since, unacked }] of pendingAcks) {
      if (node.now() - since < 500) continue
      for (const suspect of unacked) {
        unacked.delete(suspect)
        timedOut++
        for (const id of nodesVia(node.nodeIds, suspect, node.id)) {
          node.send(id, { type: 'direct', message })
          sent++
        }
      }
    }
    failures += timedOut
    directCount += sent
    const pending = [...pendingAcks.values()].reduce((sum, { unacked }) => sum + unacked.size, 0)
    return { type: 'check_acks_ok', pending, timed_out: timedOut, direct_sent: sent }
  })

  node.on('failure_stats', () => ({
    type: 'failure_stats_ok',
    total_failures: failures,
    direct_deliveries: directCount,
  }))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors, message_count: forwarded }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

function neighborsOf(ids: readonly string[], id: string): string[] {
  const index = ids.indexOf(id)
  const indexes = [Math.floor((index - 1) / 2), 2 * index + 1, 2 * index + 2]
  return indexes.flatMap((i) => ids[i] ?? [])
}

function nodesVia(ids: readonly string[], neighbor: string, self: string): string[] {
  const downstream = neighborsOf(ids, neighbor).filter((id) => id !== self)
  return [neighbor, ...downstream.flatMap((id) => nodesVia(ids, id, neighbor))]
}
