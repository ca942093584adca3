/** Bug: gossips each value only once, so a node that misses it never gets another chance. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  function pickThreeNeighbors(): string[] {
    const pool = [...neighbors]
    const picked: string[] = []
    while (picked.length < 3 && pool.length > 0) {
      picked.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
    }
    return picked
  }

  function learn(message: Value) {
    if (seen.has(message)) return
    seen.add(message)
    for (const peer of pickThreeNeighbors()) node.send(peer, { type: 'gossip', message })
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }) => {
    learn(message)
    return { type: 'broadcast_ok' }
  })

  node.on('gossip', ({ message }) => learn(message))

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
