/** Bug: tracks one pending ack per neighbor, so each value overwrites the previous one. */
import type { Node } from 'gossip-workbench'

type Value = number | string
type Forward = { message: Value; since: number }

export default function (node: Node) {
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const seen = new Set<Value>()
  const pendingAcks = new Map<string, Forward>()
  let failures = 0
  let directCount = 0

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    if (neighbors.includes(src)) node.send(src, { type: 'broadcast_ack', message })
    if (seen.has(message)) return { type: 'broadcast_ok' }
    seen.add(message)
    for (const id of neighbors) {
      if (id === src) continue
      node.send(id, { type: 'broadcast', message })
      pendingAcks.set(id, { message, since: node.now() })
    }
    return { type: 'broadcast_ok' }
  })

  node.on('broadcast_ack', ({ message }, { src }) => {
    if (pendingAcks.get(src)?.message === message) pendingAcks.delete(src)
  })

  node.on('direct', ({ message }) => {
    seen.add(message)
  })

  node.on('check_acks', () => {
    let timedOut = 0
    let sent = 0
    for (const [suspect, { message, since }] of pendingAcks) {
      if (node.now() - since < 500) continue
      pendingAcks.delete(suspect)
      timedOut++
      for (const id of nodesVia(node.nodeIds, suspect, node.id)) {
        node.send(id, { type: 'direct', message })
        sent++
      }
    }
    failures += timedOut
    directCount += sent
    return { type: 'check_acks_ok', pending: pendingAcks.size, timed_out: timedOut, direct_sent: sent }
  })

  node.on('failure_stats', () => ({
    type: 'failure_stats_ok',
    total_failures: failures,
    direct_deliveries: directCount,
  }))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors, message_count: 0 }))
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
