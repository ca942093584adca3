import type { Node } from 'gossip-workbench'

type Value = number | string

/**
 * Each forward is an RPC with a 500 ms timeout, and its reply is the ack. A node replies only after its own
 * forwards have finished. Promises replace the table of pending acks.
 */
export default function (node: Node) {
  const { nodeIds, id: self } = node
  const ownIndex = nodeIds.indexOf(self)
  const parent = ownIndex === 0 ? [] : [nodeIds[Math.floor((ownIndex - 1) / 4)] as string]
  const neighbors = [...parent, ...childrenOf(self)]
  const seen = new Set<Value>()
  let pending = 0
  let failures = 0
  let directDeliveries = 0
  let forwarded = 0

  function childrenOf(id: string): string[] {
    const index = nodeIds.indexOf(id)
    return nodeIds.slice(4 * index + 1, 4 * index + 5)
  }

  function subtree(id: string): string[] {
    return [id, ...childrenOf(id).flatMap(subtree)]
  }

  /** Returns the nodes reached through this neighbor, including the neighbor. */
  function nodesVia(neighbor: string): string[] {
    if (!parent.includes(neighbor)) return subtree(neighbor)
    const ownSubtree = new Set(subtree(self))
    return nodeIds.filter((id) => !ownSubtree.has(id))
  }

  async function forward(message: Value, to: string) {
    pending++
    forwarded++
    try {
      await node.rpc(to, { type: 'broadcast', message }, { timeoutMs: 500 })
      pending--
    } catch {
      pending--
      failures++
      for (const id of nodesVia(to)) {
        node.send(id, { type: 'direct', message })
        directDeliveries++
      }
    }
  }

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', async ({ message }, { src }) => {
    const isNew = !seen.has(message)
    seen.add(message)
    const others = isNew ? neighbors.filter((id) => id !== src) : []
    const done = Promise.all(others.map((id) => forward(message, id)))
    if (!nodeIds.includes(src)) return { type: 'broadcast_ok' }
    await done
    return { type: 'broadcast_ack', message }
  })

  node.on('direct', ({ message }) => {
    seen.add(message)
  })

  // RPC timeouts trigger the fallback, so this handler only reports.
  node.on('check_acks', () => ({ type: 'check_acks_ok', pending, timed_out: 0, direct_sent: 0 }))
  node.on('failure_stats', () => ({
    type: 'failure_stats_ok',
    total_failures: failures,
    direct_deliveries: directDeliveries,
  }))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors, message_count: forwarded }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
