/** Hangs the remaining nodes off a chain of 17. With 100 nodes its diameter is 18 hops, no better than a 10×10 grid's. */

const chainLength = 17

/** @param {import('gossip-workbench').Node} node */
export default function (node) {
  const seen = new Set()
  const parentOf = (index) => (index < chainLength ? index - 1 : index % chainLength)
  const ownIndex = node.nodeIds.indexOf(node.id)
  const neighbors = node.nodeIds.filter(
    (_, index) => parentOf(index) === ownIndex || parentOf(ownIndex) === index,
  )

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }, { src }) => {
    const targets = seen.has(message) ? [] : neighbors.filter((id) => id !== src)
    seen.add(message)
    for (const id of targets) node.send(id, { type: 'broadcast', message })
    return { type: 'broadcast_ok' }
  })
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
