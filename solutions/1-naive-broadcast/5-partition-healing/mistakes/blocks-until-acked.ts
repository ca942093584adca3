/** Bug: waits for every neighbor's ack before replying, so writes are unavailable during a partition. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  async function deliver(message: Value, neighbor: string) {
    for (;;) {
      try {
        await node.rpc(neighbor, { type: 'replicate', message }, { timeoutMs: 800 })
        return
      } catch {
        // Timed out, so retry.
      }
    }
  }

  async function spread(message: Value, src: string) {
    if (seen.has(message)) return
    seen.add(message)
    const others = neighbors.filter((neighbor) => neighbor !== src)
    await Promise.all(others.map((neighbor) => deliver(message, neighbor)))
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', async ({ message }, { src }) => {
    await spread(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('replicate', ({ message }, { src }) => {
    void spread(message, src)
    return { type: 'replicate_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
