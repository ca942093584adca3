import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  // → members_ok, members: [{ node: 'n1', state: 'alive', incarnation: 0 }, …]
  // Every node in node.nodeIds starts like this. The state is 'alive' or 'suspect'; omit dropped nodes.
  node.on('members', () => {
    throw node.error(10, 'Not written yet: return the membership list.')
  })

  node.every(1000, async () => {
    // Ping a peer. node.rpc(peer, body, { timeoutMs: 300 }) rejects on a timeout.
    // node.id is this node, node.peers lists the others, and node.after(ms, callback) sets a timer.
  })
}
