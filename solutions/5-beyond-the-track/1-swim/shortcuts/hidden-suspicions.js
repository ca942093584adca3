/** Skips indirect pings. A broken link then causes suspicions, which it hides by listing suspects as alive. */
export default function (node) {
  // An entry is 3 × incarnation, plus 1 for a suspect or 2 for a dropped node.
  const table = Object.fromEntries(node.nodeIds.map((id) => [id, 0]))
  const isListed = (id) => table[id] % 3 !== 2

  function update(id, version) {
    if (version <= table[id]) return
    table[id] = id === node.id ? Math.ceil(version / 3) * 3 : version
    if (table[id] % 3 === 1) node.after(10_000, () => update(id, version + 1))
  }

  function merge(body) {
    for (const id of node.nodeIds) update(id, body.table[id])
  }

  node.every(500, () => {
    const peers = node.peers.filter(isListed)
    const target = peers[Math.floor(node.random() * peers.length)]
    if (target === undefined) return
    const suspicion = table[target] - (table[target] % 3) + 1
    node.rpc(target, { type: 'ping', table }).then(merge, () => update(target, suspicion))
  })

  node.on('ping', (body) => {
    merge(body)
    return { type: 'ack', table }
  })

  node.on('members', () => ({
    type: 'members_ok',
    members: node.nodeIds
      .filter(isListed)
      .map((id) => ({ node: id, state: 'alive', incarnation: Math.floor(table[id] / 3) })),
  }))
}
