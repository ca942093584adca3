/** Never buffers. A spanning tree alone meets the budget on a full mesh, but saves nothing on a line. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'1.4'>) {
  const seen = new Set<Value>()
  let treeNeighbors: string[] = []

  function learn(value: Value, src: string) {
    if (seen.has(value)) return
    seen.add(value)
    for (const id of treeNeighbors) if (id !== src) node.send(id, { type: 'batch', messages: [value] })
  }

  node.on('topology', ({ topology }) => {
    const parents = new Map([[node.nodeIds[0] ?? '', '']])
    for (const id of parents.keys())
      for (const other of topology[id] ?? []) if (!parents.has(other)) parents.set(other, id)
    treeNeighbors = node.peers.filter((id) => parents.get(id) === node.id || parents.get(node.id) === id)
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('batch', ({ messages }, { src }) => {
    for (const value of messages) learn(value, src)
  })

  node.on('configure', () => ({ type: 'configure_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
