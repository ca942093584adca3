import type { Node } from 'gossip-workbench'

type Value = number | string
type Delivery = { value: Value; via: 'tree' | 'gossip'; hops: number; at: number }

const branchingFactor = 3
/** Longer than a tree broadcast takes, so that gossip repairs losses instead of racing the tree. */
const minGossipAgeMs = 500
const gossipIntervalMs = 200

/**
 * Eager push over a tree for low latency, plus lazy push for reliability. Each round, a node announces the
 * IDs of its older values to a random peer, which requests any that it's missing. In a fault-free run, gossip
 * carries only IDs and every value arrives through the tree.
 */
export default function (node: Node<'3.3'>) {
  /** Unlike an object, a Map keeps 1 and "1" distinct. */
  const known = new Map<Value, Delivery>()
  /** The origin assigns the ID, so a value that clients broadcast at two nodes can have two IDs. */
  const byId = new Map<string, Value>()
  const neighbors = neighborsOf(node.nodeIds, node.id)

  function learn(id: string, { value, via, hops }: Omit<Delivery, 'at'>, from: string) {
    byId.set(id, value)
    // Only the first arrival counts as a delivery.
    if (known.has(value)) return
    known.set(value, { value, via, hops, at: node.now() })
    if (via === 'gossip') return
    for (const neighbor of neighbors) {
      if (neighbor !== from) {
        node.send(neighbor, { type: 'tree_broadcast', id, message: value, hops: hops + 1 })
      }
    }
  }

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    if (!known.has(message)) learn(`${node.id}#${byId.size}`, { value: message, via: 'tree', hops: 0 }, src)
    return { type: 'broadcast_ok' }
  })

  node.on('tree_broadcast', ({ id, message, hops }, { src }) => {
    learn(id, { value: message, via: 'tree', hops }, src)
  })

  node.every(gossipIntervalMs, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    const ids = [...byId].filter(([, value]) => age(value) >= minGossipAgeMs).map(([id]) => id)
    if (peer !== undefined && ids.length > 0) node.send(peer, { type: 'i_have', ids })
  })

  function age(value: Value): number {
    return node.now() - (known.get(value)?.at ?? node.now())
  }

  node.on('i_have', ({ ids }: { ids: string[] }, { src }) => {
    const missing = ids.filter((id) => !byId.has(id))
    if (missing.length > 0) node.send(src, { type: 'i_lack', ids: missing })
  })

  node.on('i_lack', ({ ids }: { ids: string[] }, { src }) => {
    const items = ids.flatMap((id) => {
      const delivery = known.get(byId.get(id) as Value)
      return delivery === undefined ? [] : [{ id, value: delivery.value, hops: delivery.hops + 1 }]
    })
    node.send(src, { type: 'repair', items })
  })

  node.on('repair', ({ items }: { items: { id: string; value: Value; hops: number }[] }, { src }) => {
    for (const { id, value, hops } of items) learn(id, { value, via: 'gossip', hops }, src)
  })

  node.on('delivery_info', ({ value }) => {
    const delivery = known.get(value)
    if (delivery === undefined) throw node.error(20, `Unknown value: ${JSON.stringify(value)}`)
    return { type: 'delivery_info_ok', value, delivered_via: delivery.via, hops: delivery.hops }
  })

  node.on('hybrid_stats', () => {
    const byTree = [...known.values()].filter(({ via }) => via === 'tree').length
    return {
      type: 'hybrid_stats_ok',
      tree_deliveries: byTree,
      gossip_deliveries: known.size - byTree,
      total: known.size,
    }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...known.keys()] }))
}

/** The tree from task 3.1: the parent of index i is ⌊(i − 1) / 3⌋. */
function neighborsOf(nodes: readonly string[], id: string): string[] {
  const parentOf = (index: number) => Math.floor((index - 1) / branchingFactor)
  const ownIndex = nodes.indexOf(id)
  return nodes.filter((_, index) => {
    const isParent = ownIndex > 0 && index === parentOf(ownIndex)
    const isChild = index > 0 && parentOf(index) === ownIndex
    return isParent || isChild
  })
}
