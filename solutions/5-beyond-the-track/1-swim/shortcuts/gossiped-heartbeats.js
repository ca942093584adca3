/** Never pings. Gossips every node's latest heartbeat time, and judges a node by the age of that entry. */
export default function (node) {
  const startedAt = node.now()
  const reported = {}
  let members = node.nodeIds.map((id) => ({ node: id, state: 'alive', incarnation: 0 }))

  node.every(250, () => {
    reported[node.id] = node.now()
    node.send(node.peers[Math.floor(node.random() * node.peers.length)], { type: 'heartbeats', reported })
    const silenceOf = (id) => node.now() - (reported[id] ?? startedAt)
    members = node.nodeIds
      .filter((id) => silenceOf(id) < 16_000)
      .map((id) => ({ node: id, state: silenceOf(id) < 6000 ? 'alive' : 'suspect', incarnation: 0 }))
  })

  node.on('heartbeats', (body) => {
    for (const [id, at] of Object.entries(body.reported)) reported[id] = Math.max(reported[id] ?? 0, at)
  })

  node.on('members', () => ({ type: 'members_ok', members }))
}
