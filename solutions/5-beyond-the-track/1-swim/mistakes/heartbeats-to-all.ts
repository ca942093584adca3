/** Bug: uses all-to-all heartbeats, so each node's load grows with the cluster. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const lastHeartbeatAt = new Map<string, number>()
  const msSinceHeartbeat = (id: string) =>
    id === node.id ? 0 : performance.now() - (lastHeartbeatAt.get(id) ?? 0)
  const listMembers = () =>
    node.nodeIds
      .filter((id) => msSinceHeartbeat(id) < 12_000)
      .map((id) => ({ node: id, state: msSinceHeartbeat(id) > 2000 ? 'suspect' : 'alive', incarnation: 0 }))
  let members = listMembers()

  node.every(1000, () => {
    for (const peer of node.peers) node.send(peer, { type: 'heartbeat' })
    members = listMembers()
  })

  node.on('heartbeat', (_, { src }) => {
    lastHeartbeatAt.set(src, performance.now())
  })

  node.on('members', () => ({ type: 'members_ok', members }))
}
