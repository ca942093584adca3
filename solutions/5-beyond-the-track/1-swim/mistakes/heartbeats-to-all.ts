import type { Node } from 'gossip-workbench'

/** Sends everybody a heartbeat every second, and judges each peer by its silence. */
export default function (node: Node) {
  const heardAt = new Map<string, number>()
  const silence = (id: string) => (id === node.id ? 0 : performance.now() - (heardAt.get(id) ?? 0))
  const list = () =>
    node.nodeIds
      .filter((id) => silence(id) < 12_000)
      .map((id) => ({ node: id, state: silence(id) > 2000 ? 'suspect' : 'alive', incarnation: 0 }))
  let members = list()

  node.every(1000, () => {
    for (const peer of node.peers) node.send(peer, { type: 'heartbeat' })
    members = list()
  })

  node.on('heartbeat', (_, { src }) => {
    heardAt.set(src, performance.now())
  })

  node.on('members', () => ({ type: 'members_ok', members }))
}
