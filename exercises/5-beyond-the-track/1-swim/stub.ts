import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  // → members_ok, members: [{ node: 'n1', state: 'alive', incarnation: 0 }, …]
  // That's how all of node.nodeIds start. A state is 'alive' or 'suspect'; dropped nodes are left out.
  node.on('members', () => {
    throw node.error(10, 'Not written yet: the handler of "members"')
  })

  node.every(1000, async () => {
    // Ping somebody. node.rpc(peer, body, { timeoutMs: 300 }) rejects if no answer comes in time.
    // The others are node.peers, you are node.id, and node.after(ms, task) sets a timer.
  })
}
