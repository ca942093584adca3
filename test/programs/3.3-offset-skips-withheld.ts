import type { Node } from 'gossip-workbench'

type Value = number | string
type Arrival = { value: Value; at: number }

const PULL_MS = 125
const SETTLE_MS = 1000

export default function (node: Node<'3.3'>) {
  const seen = new Set<Value>()
  const arrivals: Arrival[] = []
  const offsets = new Map<string, number>()

  const rank = node.nodeIds.indexOf(node.id)
  const tree = [(rank - 1) >> 1, 2 * rank + 1, 2 * rank + 2].flatMap((i) => node.nodeIds[i] ?? [])

  function store(value: Value): boolean {
    if (seen.has(value)) return false
    seen.add(value)
    arrivals.push({ value, at: performance.now() })
    return true
  }

  function push(message: Value, from: string) {
    if (!store(message)) return
    for (const peer of tree) {
      if (peer !== from) node.send(peer, { type: 'tree_broadcast', message })
    }
  }

  node.on('broadcast', ({ message }, { src }) => {
    push(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('tree_broadcast', ({ message }, { src }) => push(message, src))

  node.on('pull', ({ offset }) => {
    const cutoff = performance.now() - SETTLE_MS
    const settled = arrivals.slice(offset).filter(({ at }) => at <= cutoff)
    return {
      type: 'pull_ok',
      values: settled.map(({ value }) => value),
      next: arrivals.length,
    }
  })

  node.every(PULL_MS, async () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (!peer) return
    const offset = offsets.get(peer) ?? 0
    const reply = await node.rpc(peer, { type: 'pull', offset }).catch(() => null)
    if (!reply) return
    for (const value of reply.values) store(value)
    offsets.set(peer, reply.next)
  })

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
