import type { Node } from 'gossip-workbench'

/** What SWIM replaces: a heartbeat to everybody every second. A node is suspected once its next one is 1 s overdue. */
export default function (node: Node) {
  const heardAt = new Map<string, number>()
  const isSilent = (id: string) => performance.now() - (heardAt.get(id) ?? 0) > 2000

  function beat() {
    for (const peer of node.peers) node.send(peer, { type: 'heartbeat' })
  }

  beat()
  node.every(1000, beat)

  let suspects = new Set<string>()
  node.every(100, () => {
    suspects = new Set(node.peers.filter(isSilent))
  })

  node.on('heartbeat', (_, { src }) => {
    heardAt.set(src, performance.now())
  })

  node.on('members', ({ only = node.nodeIds }) => ({
    type: 'members_ok',
    members: only.map((id: string) => ({
      node: id,
      state: suspects.has(id) ? 'suspect' : 'alive',
      incarnation: 0,
    })),
  }))
}
