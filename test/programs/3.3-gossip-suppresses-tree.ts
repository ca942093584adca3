import type { Node } from 'gossip-workbench'

type Value = number | string

class Hybrid {
  private seen = new Set<Value>()
  private neighbors: string[]

  constructor(private node: Node) {
    this.neighbors = treeNeighbors(node.nodeIds, node.id)
  }

  deliver(message: Value, from: string) {
    if (this.seen.has(message)) return
    this.seen.add(message)
    for (const n of this.neighbors) {
      if (n !== from) this.node.send(n, { type: 'tree_broadcast', message })
    }
  }

  merge(values: Value[]) {
    values.forEach((v) => this.seen.add(v))
  }

  get values() {
    return [...this.seen]
  }
}

export default function (node: Node) {
  const h = new Hybrid(node)
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }, { src }) => {
    h.deliver(message, src)
    return { type: 'broadcast_ok' }
  })
  node.on('tree_broadcast', ({ message }, { src }) => h.deliver(message, src))
  node.on('gossip', ({ values }) => h.merge(values))
  node.on('read', () => ({ type: 'read_ok', messages: h.values }))
  gossipEvery(node, 500, 2, () => ({ type: 'gossip', values: h.values }))
}

function treeNeighbors(ids: readonly string[], id: string, k = 4): string[] {
  const i = ids.indexOf(id)
  const out = ids.slice(k * i + 1, k * i + k + 1)
  if (i > 0) out.push(ids[Math.floor((i - 1) / k)])
  return out
}

function sample<T>(xs: readonly T[], n: number): T[] {
  return [...xs].sort(() => Math.random() - 0.5).slice(0, n)
}

function gossipEvery(node: Node, ms: number, fanout: number, body: () => any) {
  node.every(ms, () => {
    for (const p of sample(node.peers, fanout)) node.send(p, body())
  })
}
