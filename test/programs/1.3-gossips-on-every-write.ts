import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'1.3'>) {
  const seen = new Set<Value>()
  let neighbors: string[] = []
  let rotation: string[] = []

  function nextNeighbor(): string | undefined {
    if (rotation.length === 0) rotation = [...neighbors]
    return rotation.splice(Math.floor(node.random() * rotation.length), 1)[0]
  }

  node.on('topology', ({ topology }) => {
    neighbors = (topology[node.id] ?? []).filter((id) => id !== node.id)
    rotation = []
    return { type: 'topology_ok' }
  })

  async function gossip() {
    const dest = nextNeighbor()
    if (dest === undefined) return
    try {
      const { values } = await node.rpc(dest, { type: 'gossip', values: [...seen] })
      for (const value of values) seen.add(value)
    } catch {
      return
    }
  }

  node.on('broadcast', ({ message }) => {
    if (!seen.has(message)) {
      seen.add(message)
      void gossip()
    }
    return { type: 'broadcast_ok' }
  })

  node.on('gossip', ({ values }) => {
    const theirs = new Set<Value>(values)
    for (const value of theirs) seen.add(value)
    return { type: 'gossip_ok', values: [...seen].filter((value) => !theirs.has(value)) }
  })

  node.every(100, gossip)

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
