import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const awaiting = new Map<Value, Set<string>>()
  const me = node.nodeIds.indexOf(node.id)
  const neighbors = node.nodeIds.filter((_, i) => (i - 1) >> 1 === me || (me - 1) >> 1 === i)

  function forward(message: Value, origin: string, from: string) {
    for (const id of neighbors) {
      if (id !== from) node.send(id, { type: 'relay', message, origin })
    }
  }

  function watch(message: Value) {
    const pending = new Set(neighbors)
    awaiting.set(message, pending)
    const timer = node.every(600, () => {
      for (const id of pending) node.send(id, { type: 'direct', message })
      if (pending.size === 0) {
        timer.cancel()
        awaiting.delete(message)
      }
    })
  }

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      forward(message, node.id, src)
      watch(message)
    }
    return { type: 'broadcast_ok' }
  })

  node.on('relay', ({ message, origin }, { src }) => {
    if (!seen.has(message)) forward(message, origin, src)
    seen.add(message)
    node.send(origin, { type: 'broadcast_ack', message })
  })

  node.on('direct', ({ message }, { src }) => {
    seen.add(message)
    node.send(src, { type: 'broadcast_ack', message })
  })

  node.on('broadcast_ack', ({ message }, { src }) => {
    awaiting.get(message)?.delete(src)
  })

  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
