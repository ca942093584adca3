import type { Node } from 'gossip-workbench'

/** All-to-all heartbeats, for comparison with SWIM. Suspects a node once its heartbeat is 1 s overdue. */
export default function (node: Node) {
  const startedAt = performance.now()
  const lastHeartbeatAt = new Map<string, number>()
  const isSilent = (id: string) => performance.now() - (lastHeartbeatAt.get(id) ?? startedAt) > 2000

  function sendHeartbeats() {
    for (const peer of node.peers) node.send(peer, { type: 'heartbeat' })
  }

  sendHeartbeats()
  node.every(1000, sendHeartbeats)

  let suspects = new Set<string>()
  node.every(100, () => {
    suspects = new Set(node.peers.filter(isSilent))
  })

  node.on('heartbeat', (_, { src }) => {
    lastHeartbeatAt.set(src, performance.now())
  })

  node.on('members', () => ({
    type: 'members_ok',
    members: node.nodeIds.map((id) => ({
      node: id,
      state: suspects.has(id) ? 'suspect' : 'alive',
      incarnation: 0,
    })),
  }))
}
